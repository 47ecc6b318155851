using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// What the answers of a history show of one znode. Without this knowledge, the search for a linearization would try
/// every subset of the writes with unknown outcomes.
/// </summary>
internal sealed class SeenVersions
{
    private readonly HashSet<(Zxid Czxid, int Version)> _written = [];
    private readonly Dictionary<(Zxid Czxid, int Version), ReadOnlyMemory<byte>> _read = [];
    private readonly HashSet<ZnodeState> _readData = []; // As keys: they have nothing but the data.

    // A transaction may create a znode, delete it, and create it again. Its czxid then stands for two znodes.
    private readonly HashSet<Zxid> _shared = [];

    // The versions at which reads have seen data that only one operation writes.
    private readonly Dictionary<ZnodeState, int> _versionsOfData = [];

    public SeenVersions(IReadOnlyList<HistoryOperation> operations)
    {
        var writers = operations.Select(DataOf).OfType<ZnodeState>().CountBy(static data => data).ToDictionary();
        var creations = operations.Where(static operation => operation.Input is CreateRequest)
            .Select(static create => create.Transaction).OfType<object>().CountBy(static all => all).ToDictionary();
        foreach (HistoryOperation operation in operations)
        {
            if (operation.Transaction is { } transaction && creations.GetValueOrDefault(transaction) > 1)
                _shared.Add(ZxidOf(operation));
            if (operation.Output is SetDataResponse set)
                _written.Add((set.Stat.Czxid, set.Stat.Version));
            if (operation.Output is not GetDataResponse get)
                continue;
            _read[(get.Stat.Czxid, get.Stat.Version)] = get.Data;
            _readData.Add(KeyOf(get.Data));
            if (get.Stat != default && writers.GetValueOrDefault(KeyOf(get.Data)) == 1)
                _versionsOfData[KeyOf(get.Data)] = get.Stat.Version;
        }
    }

    /// <summary>
    /// A write with an unknown outcome has not made a version that an answered write has made, nor one at which a read
    /// has seen other data. If a read has seen its data, it has made that version and no other.
    /// </summary>
    public bool AllowsOpen(ZnodeState after)
    {
        if (!after.Exists)
            return true;
        if (_versionsOfData.GetValueOrDefault(KeyOf(after.Data), after.Version) != after.Version)
            return false;
        return !IsOneZnode(after.Czxid)
            || (!_written.Contains((after.Czxid, after.Version))
                && (!_read.TryGetValue((after.Czxid, after.Version), out ReadOnlyMemory<byte> data)
                    || data.Span.SequenceEqual(after.Data.Span)));
    }

    /// <summary>Writes of data that nobody has read differ only in their kinds and their expected versions.</summary>
    public object? LikenessOf(HistoryOperation write) => write.Input switch
    {
        DeleteRequest delete => (OpCode.Delete, delete.Version),
        SetDataRequest set when !_readData.Contains(KeyOf(set.Data)) => (OpCode.SetData, set.Version),
        CreateRequest create when !_readData.Contains(KeyOf(create.Data)) => OpCode.Create,
        _ => null,
    };

    private bool IsOneZnode(Zxid czxid) => czxid != Zxid.None && !_shared.Contains(czxid);

    private static Zxid ZxidOf(HistoryOperation write) => write.Output switch
    {
        CreateResponse created => created.Stat.Czxid,
        SetDataResponse set => set.Stat.Mzxid,
        _ => Zxid.None,
    };

    private static ZnodeState KeyOf(ReadOnlyMemory<byte> data) => default(ZnodeState) with { Data = data };

    private static ZnodeState? DataOf(HistoryOperation operation) => operation.Input switch
    {
        CreateRequest create => KeyOf(create.Data),
        SetDataRequest set => KeyOf(set.Data),
        _ => null,
    };
}
