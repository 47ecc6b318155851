using Coordination.Ensemble.Internal;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>
/// Finds the durations of the last ten minutes, from earlier readings of a histogram. Quantiles since the start would
/// hardly move after some weeks. Prometheus' client for Java has the same window. It is not thread-safe.
/// </summary>
internal sealed class RecentLatencies(TimeProvider time)
{
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Step = TimeSpan.FromMinutes(1);

    private readonly List<(long At, LatencySummary Read)> _earlier = []; // The oldest first, at least a step apart.

    /// <summary>
    /// Returns the durations since the last reading that is ten minutes old. Without one, it returns all of them.
    /// </summary>
    /// <param name="read">All durations up to now.</param>
    public LatencySummary Take(LatencySummary read)
    {
        long now = time.GetTimestamp();
        if (_earlier is [.., var last] && read.Count < last.Read.Count)
            _earlier.Clear(); // The histogram was reset.
        if (_earlier is [] || time.GetElapsedTime(_earlier[^1].At, now) >= Step)
            _earlier.Add((now, read));
        int old = _earlier.FindLastIndex(earlier => time.GetElapsedTime(earlier.At, now) >= Window);
        if (old < 0)
            return read;
        _earlier.RemoveRange(0, old);
        return read.Since(_earlier[0].Read);
    }
}
