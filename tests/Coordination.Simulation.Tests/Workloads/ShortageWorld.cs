using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// What one seed runs: a replica returns and needs a snapshot, while all three often lack room, file handles or memory.
/// The shortages end at any moment. The attempts may have become rare by then, but the cluster must recover in time.
/// </summary>
internal static class ShortageWorld
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(Testing.Simulation simulation)
    {
        SeededRandom random = simulation.Random;
        var faults = new Faults
        {
            ShortagesPerMinute = 1 << random.Next(1, 5),
            TrimsLogs = random.Chance(0.8),
            CrashesPerMinute = random.Chance(0.3) ? 1 : 0,
        };
        SimulatedEnsemble cluster = simulation.Cluster(faults);
        TimeSpan away = random.NextTime(5 * Second, 30 * Second);
        TimeSpan end = away + random.NextTime(TimeSpan.Zero, 90 * Second);

        // Without writes no snapshot becomes due, and no log needs a new segment.
        TimeSpan lastWrite = random.Chance(0.7) ? away : end;
        SimulatedProcess writer = simulation.Spawn("writer", process => WriteAsync(process, lastWrite));
        simulation.Play(new FaultSchedule([new ScheduledFault(Second, FaultKind.PartitionReplica, 1, away)]));
        await simulation.TimeProvider.DelayAsync(end);

        await ClusterLiveness.RequireAsync(simulation, cluster);
        await writer.Ended;
        simulation.Check.ZooKeeperOrder();
    }

    private static async Task WriteAsync(SimulatedProcess process, TimeSpan end)
    {
        SeededRandom random = process.Simulation.Random.Fork(process.Name);
        while (process.Simulation.Elapsed < end)
        {
            try
            {
                await process.Client.SetAsync(ZPath.Root, new byte[random.Next(100)]);
            }
            catch (CoordinationException)
            {
                // Which outcome is right is judged by the checks, over what was recorded.
            }

            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, Second / 5));
        }
    }
}
