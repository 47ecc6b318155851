using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// What the answers of a history show of one znode. It rules out steps of <see cref="RegisterModel"/> at once that
/// would fail later. After such a step, the search would try every subset of the writes with unknown outcomes.
/// </summary>
internal sealed class SeenVersions
{
    private readonly HashSet<(Zxid Czxid, int Version)> _written = [];
    private readonly Dictionary<(Zxid Czxid, int Version), ReadOnlyMemory<byte>> _read = [];
    private readonly Dictionary<Zxid, int> _newest = [];

    // The versions at which reads have seen data that only one operation writes. The keys have nothing but the data.
    private readonly Dictionary<ZnodeState, int> _versionsOfData = [];

    public SeenVersions(IReadOnlyList<HistoryOperation> operations)
    {
        var writers = operations.Select(DataOf).OfType<ZnodeState>().CountBy(static data => data).ToDictionary();
        foreach (HistoryOperation operation in operations)
        {
            if (operation.Output is SetDataResponse set)
                _written.Add(Note(set.Stat));
            else if (operation.Output is ExistsResponse exists)
                Note(exists.Stat);
            if (operation.Output is not GetDataResponse get)
                continue;
            _read[Note(get.Stat)] = get.Data;
            if (get.Stat != default && writers.GetValueOrDefault(KeyOf(get.Data)) == 1)
                _versionsOfData[KeyOf(get.Data)] = get.Stat.Version;
        }
    }

    /// <summary>No deletion comes before a version that somebody has seen.</summary>
    public bool Allows(ZnodeState before, ZnodeState after) =>
        after.Exists || before.Czxid == Zxid.None || before.Version >= _newest.GetValueOrDefault(before.Czxid);

    /// <summary>
    /// A write with an unknown outcome has not made a version that an answered write has made, nor one at which a read
    /// has seen other data. If a read has seen its data, it has made that version and no other.
    /// </summary>
    public bool AllowsOpen(ZnodeState before, ZnodeState after)
    {
        if (!after.Exists)
            return Allows(before, after);
        if (_versionsOfData.GetValueOrDefault(KeyOf(after.Data), after.Version) != after.Version)
            return false;
        return after.Czxid == Zxid.None
            || (!_written.Contains((after.Czxid, after.Version))
                && (!_read.TryGetValue((after.Czxid, after.Version), out ReadOnlyMemory<byte> data)
                    || data.Span.SequenceEqual(after.Data.Span)));
    }

    private static ZnodeState KeyOf(ReadOnlyMemory<byte> data) => default(ZnodeState) with { Data = data };

    private static ZnodeState? DataOf(HistoryOperation operation) => operation.Input switch
    {
        CreateRequest create => KeyOf(create.Data),
        SetDataRequest set => KeyOf(set.Data),
        _ => null,
    };

    private (Zxid Czxid, int Version) Note(in Stat stat)
    {
        _newest[stat.Czxid] = Math.Max(stat.Version, _newest.GetValueOrDefault(stat.Czxid));
        return (stat.Czxid, stat.Version);
    }
}
