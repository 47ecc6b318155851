using Coordination.Ensemble;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Finds out when a replica has next to no requests. A snapshot then costs its clients nothing, and shortens its next
/// start. It belongs to the replica's timer.
/// </summary>
/// <remarks>
/// Members of a cluster have no lulls. They would all write at the same moment, and a member that waits for a leader or
/// for a snapshot looks idle.
/// </remarks>
/// <param name="counters">The counters of the replica's ensemble.</param>
/// <param name="changed">Called when a lull begins, becomes long, or ends.</param>
internal sealed class Lull(EnsembleCounters counters, Action<LullLength> changed)
{
    // One client that writes without a break makes more requests than this, even on a slow disk.
    private const int MostPerSecond = 20;
    private const int LooksPerSecond = 4;

    private readonly long[] _requests = new long[LooksPerSecond]; // At the earlier looks, the oldest first.
    private LullLength _length;

    /// <summary>The time between two looks at a replica without a cluster, which has no ticks.</summary>
    public static TimeSpan Interval => TimeSpan.FromSeconds(1) / LooksPerSecond;

    /// <param name="waitsForDisk">Whether writes wait. A disk that hangs lets no request end, but is not idle.</param>
    public void Look(bool waitsForDisk)
    {
        long requests = counters.Reads - counters.Pings + counters.Commands;
        LullLength length = waitsForDisk ? LullLength.None : LengthAt(requests);
        _requests.AsSpan(1).CopyTo(_requests);
        _requests[^1] = requests;
        if (length != _length)
            changed(_length = length);
    }

    private LullLength LengthAt(long requests)
    {
        if (requests - _requests[0] <= MostPerSecond)
            return LullLength.Long;
        return requests - _requests[^1] <= MostPerSecond / LooksPerSecond ? LullLength.Short : LullLength.None;
    }
}
