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
/// <param name="changed">Called with true when a lull begins, and with false when it ends.</param>
internal sealed class Lull(EnsembleCounters counters, Action<bool> changed)
{
    /// <summary>The time between two looks. A lull is found after one or two of them, and its end after one.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // One client that writes without a break makes more requests than this, even on a slow disk.
    private const int MostPerSecond = 20;

    private long _requests;
    private bool _isOn;

    /// <param name="interval">The time since the last call.</param>
    /// <param name="waitsForDisk">Whether writes wait. A disk that hangs lets no request end, but is not idle.</param>
    public void Look(TimeSpan interval, bool waitsForDisk)
    {
        long requests = counters.Reads - counters.Pings + counters.Commands;
        bool isOn = !waitsForDisk && requests - _requests <= MostPerSecond * interval.TotalSeconds;
        _requests = requests;
        if (isOn != _isOn)
            changed(_isOn = isOn);
    }
}
