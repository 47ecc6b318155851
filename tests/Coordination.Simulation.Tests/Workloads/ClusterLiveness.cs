using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// Demands that a whole cluster goes on after its faults. Clients are content with a majority, so they would not notice
/// a replica that never catches up.
/// </summary>
internal static class ClusterLiveness
{
    /// <summary>Twenty of the shortest election time-outs.</summary>
    public static readonly TimeSpan Bound = TimeSpan.FromSeconds(10);

    /// <summary>A replacement has two pauses of up to 20 s, two changes of members, and a start.</summary>
    private static readonly TimeSpan LongestRepair = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Ends the faults. Within the bound after the last replica is back, all must serve and have a new write.
    /// </summary>
    public static async Task RequireAsync(Testing.Simulation simulation, SimulatedEnsemble cluster)
    {
        TimeSpan end = await WaitUntilAllAreBackAsync(simulation, cluster) + Bound;
        List<SimulatedProcess> mayEnd = [.. cluster.Replicas];
        Zxid? written = null;
        simulation.Spawn("latecomer", async process => written = await WriteAsync(process.Client));
        while (!(cluster.TakesWrites && cluster.AppliedByAll >= written))
        {
            // A fault from before may end a replica only now: a stop first hands over, and a disk fails at its pace.
            // Its next process has no such excuse.
            if (mayEnd.RemoveAll(replica => replica.IsCrashed) > 0)
                end = await WaitUntilAllAreBackAsync(simulation, cluster) + Bound;
            if (simulation.Elapsed >= end)
            {
                throw new CheckFailedException(
                    $"{Bound} after the faults the cluster has not recovered: all serve: {cluster.TakesWrites}; "
                    + $"the new write: {written}; all have applied {cluster.AppliedByAll}.");
            }

            await simulation.TimeProvider.DelayAsync(Look);
        }
    }

    /// <summary>
    /// Demands that replicas at rest count no pending commands. Otherwise each fault would use up some of their room.
    /// </summary>
    public static async Task RequireNothingPendingAsync(Testing.Simulation simulation, SimulatedEnsemble cluster)
    {
        TimeSpan end = simulation.Elapsed + Bound;
        while (cluster.HasPendingCommands)
        {
            if (simulation.Elapsed >= end)
                throw new CheckFailedException($"A replica at rest has counted pending commands for {Bound}.");
            await simulation.TimeProvider.DelayAsync(Look);
        }
    }

    private static async Task<TimeSpan> WaitUntilAllAreBackAsync(
        Testing.Simulation simulation, SimulatedEnsemble cluster)
    {
        await simulation.RunUntilRecoveredAsync(
            LongestRepair, () => cluster.IsComplete && !cluster.Replicas.Any(replica => replica.IsPaused));
        return simulation.Elapsed;
    }

    private static async Task<Zxid> WriteAsync(ICoordinationClient client)
    {
        while (true)
        {
            try
            {
                return (await client.CreateWithStatAsync("/late-", mode: CreateMode.PersistentSequential)).Stat.Czxid;
            }
            catch (Exception error) when (error is SessionExpiredException or OutcomeUnknownException
                or RequestRejectedException { Code: ErrorCode.ThrottledOp or ErrorCode.NotReadOnly })
            {
                // The last faults may still have their effect.
            }
        }
    }
}
