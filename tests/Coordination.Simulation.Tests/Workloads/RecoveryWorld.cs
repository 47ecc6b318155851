using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// What one seed runs: three replicas end at once, and go on from their snapshots and logs. Meanwhile one client writes
/// nothing, one is cut off and misses changes, and one has died. All that they had must be there again, or come to its
/// end.
/// </summary>
internal static class RecoveryWorld
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly ZPath Items = "/items";

    /// <summary>Wall clocks are off by hours: no time may be taken from one that was not the latest.</summary>
    public static SimulationOptions Options => new() { WallClockOffset = TimeSpan.FromDays(1) };

    public static async Task RunAsync(Testing.Simulation simulation)
    {
        SeededRandom random = simulation.Random;
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.Spawn("setup", process => process.Client.CreateAsync(Items).AsTask()).Ended;
        SimulatedProcess watcher = simulation.Spawn("watcher", FollowAsync, Patient());
        SimulatedProcess doomed = simulation.Spawn("doomed", StayAsync);
        simulation.Spawn("idle", StayAsync, Patient());
        SimulatedProcess[] writers =
            [.. Enumerable.Range(0, 3).Select(i => simulation.Spawn($"writer{i}", WriteAsync, Patient()))];
        await simulation.TimeProvider.DelayAsync(random.NextTime(2 * Second, 4 * Second));

        // So much is written while the watcher is away that snapshots are taken, and that one replica lacks what the
        // logs of the others begin with.
        simulation.Partition(watcher);
        simulation.Play(new FaultSchedule([new ScheduledFault(default, FaultKind.PartitionReplica, 1, 7 * Second)]));
        await simulation.TimeProvider.DelayAsync(random.NextTime(8 * Second, 10 * Second));
        doomed.Crash();
        foreach (SimulatedProcess replica in cluster.Replicas)
            replica.Crash();
        await simulation.TimeProvider.DelayAsync(12 * Second);
        simulation.Heal(watcher);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        await ClusterLiveness.RequireAsync(simulation, cluster);
        await Task.WhenAll(writers.Select(writer => writer.Ended));

        await SettleAsync(simulation, cluster, living: 2);
        simulation.Check.ZooKeeperOrder();
        simulation.Check.WatchStreams();
    }

    // Their sessions outlast the time without replicas.
    private static CoordinationClientOptions Patient() => new() { SessionTimeout = 40 * Second };

    private static async Task FollowAsync(SimulatedProcess process)
    {
        await foreach (WatchEvent change in process.Client.WatchAsync(Items, new WatchOptions { Recursive = true }))
            process.Log(change.ToString());
    }

    private static async Task StayAsync(SimulatedProcess process)
    {
        await process.Client.CreateAsync(Items / process.Name, mode: CreateMode.Ephemeral);
        await process.TimeProvider.DelayAsync(TimeSpan.FromHours(1));
    }

    private static async Task WriteAsync(SimulatedProcess process)
    {
        SeededRandom random = process.Simulation.Random.Fork(process.Name);
        ZPath item = await process.Client.CreateAsync(Items / process.Name);
        while (!process.Simulation.AreFaultsStopped)
        {
            await process.Client.SetAsync(item, new byte[1]);
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, Second / 25));
        }
    }

    private static async Task SettleAsync(Testing.Simulation simulation, SimulatedEnsemble cluster, int living)
    {
        for (int second = 0; second < 60 && cluster.SessionCount != living; second++)
            await simulation.TimeProvider.DelayAsync(Second);
        if (cluster.SessionCount != living)
            throw new CheckFailedException($"{cluster.SessionCount} sessions stand, and {living} clients live.");
        await simulation.TimeProvider.DelayAsync(10 * Second); // For what streams have still to tell.
    }
}
