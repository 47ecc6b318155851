using Coordination.Load.Measuring;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Warms a server up before its first measured turn. On two full cores, Java can take a minute until ZooKeeper has its
/// speed. So ZooKeeper gets turns until two in a row gain nothing. The other servers get one.
/// </summary>
internal static class Warming
{
    private const int MostTurns = 12;
    private const int SteadyTurns = 2;
    private const double LeastGain = 1.05;

    /// <summary>Returns the throughput of the best turn.</summary>
    public static async Task<double> RunAsync(LoadServer server, Func<Task<LoadResult>> runTurn)
    {
        double best = 0;
        for (int turn = 0, steady = 0; turn < (server.IsZooKeeper ? MostTurns : 1) && steady < SteadyTurns; turn++)
        {
            double throughput = (await runTurn()).Throughput;
            steady = throughput > LeastGain * best ? 0 : steady + 1;
            best = Math.Max(best, throughput);
        }

        return best;
    }
}
