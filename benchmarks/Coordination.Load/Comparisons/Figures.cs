using Coordination.Load.Measuring;
using Coordination.Load.Reporting;

namespace Coordination.Load.Comparisons;

/// <summary>The figures by which loads are compared.</summary>
internal static class Figures
{
    public const string Throughput = "per second";
    public const string PerServerCore = "per server core-second";
    public const string PerClientCore = "per client core-second";
    public const string MedianUs = "p50, µs";
    public const string P99Us = "p99, µs";

    /// <summary>The throughput of the worst second as a share of the mean.</summary>
    public const string WorstSecond = "worst second";

    /// <exception cref="IOException">The load had errors, so its figures say nothing.</exception>
    public static void Add(Scoreboard board, string contestant, LoadResult result)
    {
        result.RequireNoErrors(contestant);
        board.Add(Throughput, contestant, result.Throughput);
        board.Add(PerServerCore, contestant, result.PerServerCore ?? 0);
        board.Add(PerClientCore, contestant, result.PerClientCore ?? 0);
        board.Add(MedianUs, contestant, LatencyUs(result, 50));
        board.Add(WorstSecond, contestant, result.WorstSecond / Math.Max(1, result.Throughput));
        board.Add(P99Us, contestant, LatencyUs(result, 99));
    }

    // A server that answers nothing has not been fast.
    private static double LatencyUs(LoadResult result, double percent) => result.Tally.Latency.Count == 0
        ? result.Plan.Measured.TotalMicroseconds
        : result.Tally.Latency.PercentileUs(percent);
}
