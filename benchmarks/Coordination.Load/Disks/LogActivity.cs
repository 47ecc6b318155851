using System.Diagnostics;
using Coordination.Load.Servers;

namespace Coordination.Load.Disks;

/// <summary>The work of a server's log during some time, as <c>mntr</c> reports it.</summary>
/// <param name="Commits">The number of committed entries.</param>
/// <param name="Syncs">The number of writes to the log, each with its sync.</param>
/// <param name="Syncing">The time that these writes took.</param>
/// <param name="Passed">The whole time.</param>
internal sealed record LogActivity(long Commits, long Syncs, TimeSpan Syncing, TimeSpan Passed)
{
    /// <summary>The mean number of entries that share a sync.</summary>
    public double MeanBatch => Math.Max(1, (double)Commits / Math.Max(1, Syncs));

    /// <summary>Measures the window of a load that begins now.</summary>
    public static async Task<LogActivity> MeasureAsync(LoadServer server, LoadPlan plan)
    {
        await Task.Delay(plan.WarmUp);
        long began = Stopwatch.GetTimestamp();
        Task over = Task.Delay(plan.Measured);
        ServerMetrics before = await ServerMetrics.ReadAsync(server.EndPoint);
        await over;
        ServerMetrics after = await ServerMetrics.ReadAsync(server.EndPoint);
        return new LogActivity(
            Grown("raft_commit"),
            Grown("cnt_fsynctime"),
            TimeSpan.FromMilliseconds(Grown("sum_fsynctime")),
            Stopwatch.GetElapsedTime(began));

        long Grown(string metric) => after[metric] - before[metric];
    }
}
