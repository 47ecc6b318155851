using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;

namespace Coordination.Tree.Commands;

/// <summary>
/// Encodes and decodes the caller of a command. Commands of one client mostly follow each other in a log, so an object
/// of this class remembers the last caller.
/// </summary>
internal sealed class CallerCodec
{
    private const int MostIdentities = 1024 * 1024;
    private const int LongestRemembered = 256;

    private readonly byte[] _bytes = new byte[LongestRemembered];
    private int _length;
    private Identities? _last;

    public static void Write(RecordWriter to, Identities caller)
    {
        to.Flag(caller.HasAddress);
        if (caller.HasAddress)
        {
            to.UInt64((ulong)(caller.Address >> 64));
            to.UInt64((ulong)caller.Address);
        }

        int count = caller.Ids.Count;
        to.Number(count);
        for (int i = 0; i < count; i++)
        {
            to.Text(caller.Ids[i].Scheme);
            to.Text(caller.Ids[i].Id);
        }
    }

    public static Identities Read(ref RecordReader from)
    {
        Identities caller = Identities.Anonymous;
        if (from.Flag("whether there is an address"))
            caller = Identities.From(new UInt128(from.UInt64(), from.UInt64()));
        int count = from.Count(MostIdentities, "the number of identities");
        if (count == 0)
            return caller;
        var ids = new List<AuthId>();
        for (int i = 0; i < count && !from.IsBad; i++)
        {
            string scheme = from.Text(SnapshotFormat.MostTextBytes, "a scheme");
            ids.Add(new AuthId(scheme, from.Text(SnapshotFormat.MostTextBytes, "an identity")));
        }

        return caller.WithOnly(ids);
    }

    /// <summary>Decodes a caller. If its bytes are those of the last one, returns the same object.</summary>
    /// <param name="from">The reader.</param>
    /// <param name="record">The bytes that <paramref name="from"/> reads.</param>
    public Identities Read(ref RecordReader from, ReadOnlySpan<byte> record)
    {
        // The bytes of a caller say where they end, so they are not the beginning of another one.
        if (_last is not null && from.TrySkip(_bytes.AsSpan(0, _length)))
            return _last;

        int start = from.Position;
        Identities caller = Read(ref from);
        if (!from.IsBad && record[start..from.Position].TryCopyTo(_bytes))
            (_last, _length) = (caller, from.Position - start);
        return caller;
    }
}
