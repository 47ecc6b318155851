namespace Coordination.Transports.Raft.Replicas;

/// <summary>Chooses the size of the parts in which a snapshot is sent.</summary>
/// <remarks>
/// Heartbeats wait behind a part. If that takes an election time-out, and the leader needs the receiver for its
/// majority, it steps down. The part is sent again in the next term, and would be so for ever. So a repetition
/// in a new term halves the size. A new one in the same term doubles it, as the writes may have outrun small parts.
/// </remarks>
/// <param name="time">The clock.</param>
internal sealed class PartSizes(TimeProvider time)
{
    public const int MostBytes = 1 << 20;
    private const int LeastBytes = 8 << 10;

    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(1);

    private readonly Dictionary<byte, OutgoingSnapshot> _last = [];

    public void OnBegun(byte peer, OutgoingSnapshot sending) => _last[peer] = sending;

    /// <summary>Returns the size for the next transfer to a replica, in bytes.</summary>
    public int For(byte peer, long term)
    {
        if (!_last.TryGetValue(peer, out OutgoingSnapshot? last) || time.GetElapsedTime(last.Asked) > Memory)
            return MostBytes;
        return Math.Clamp(last.Term == term ? last.PartBytes * 2 : last.PartBytes / 2, LeastBytes, MostBytes);
    }
}
