using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>Faults of replicas that a schedule names.</summary>
public sealed class ReplicaFaultTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly FaultKind[] OfReplicas =
    [
        .. Enum.GetValues<FaultKind>()
            .Where(kind => kind is >= FaultKind.PauseReplica and <= FaultKind.RestartReplica),
    ];

    public static TheoryData<FaultKind> Kinds => [.. OfReplicas];

    [Theory, MemberData(nameof(Kinds))]
    public Task What_was_answered_stays_whatever_befalls_the_leader(FaultKind kind) =>
        Simulation.RunAsync(1, async simulation =>
    {
        simulation.Cluster();
        Play(simulation, kind, at: 5 * Second);
        simulation.Spawn("writer", async process =>
        {
            int written = 0;
            for (; simulation.Elapsed < 20 * Second; written++)
            {
                await process.Client.CreateAsync("/a-", mode: CreateMode.PersistentSequential);
                await process.TimeProvider.DelayAsync(Second / 20);
            }

            IReadOnlyList<string> names = (await process.Client.GetChildrenAsync("/")).Names;
            Assert.Equal(written, names.Count(name => name.StartsWith("a-", StringComparison.Ordinal)));
        });

        await simulation.RunUntilQuietAsync();

        simulation.Check.ZooKeeperOrder();
    });

    [Theory]
    [InlineData(FaultKind.PauseReplica)]
    [InlineData(FaultKind.PartitionReplica)]
    public Task A_leader_that_stands_still_or_is_cut_off_is_replaced(FaultKind kind) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        Play(simulation, kind, at: TimeSpan.Zero);

        await simulation.TimeProvider.DelayAsync(5 * Second);

        Assert.NotSame(leader, cluster.Process);
        Assert.False(leader.IsCrashed);
    });

    [Theory]
    [InlineData(FaultKind.CrashReplica)]
    [InlineData(FaultKind.CutReplicaPower)]
    [InlineData(FaultKind.RestartReplica)]
    public Task A_replica_that_ends_comes_back_after_its_time(FaultKind kind) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        Play(simulation, kind, at: TimeSpan.Zero);

        await simulation.TimeProvider.DelayAsync(8 * Second);
        Assert.True(leader.IsCrashed);
        Assert.Contains(leader, cluster.Replicas);
        await simulation.TimeProvider.DelayAsync(12 * Second);

        Assert.DoesNotContain(leader, cluster.Replicas);
        Assert.True(cluster.IsServing);
    });

    [Theory, InlineData(true, true), InlineData(true, false), InlineData(false, true)]
    public Task A_test_cuts_a_leader_off_and_lets_it_back(bool sent, bool received) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;

        simulation.Partition(leader, sent, received);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.NotSame(leader, cluster.Process);
        Assert.False(cluster.IsServing);

        simulation.Heal(leader);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.True(cluster.IsServing);
    });

    [Fact]
    public Task A_leader_that_has_lost_one_link_leads_on() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        SimulatedProcess client = simulation.Spawn("client", static _ => Task.CompletedTask);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        SimulatedProcess follower = cluster.Replicas.First(replica => replica != leader);

        simulation.PartitionBetween(leader, follower);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.Same(leader, cluster.Process);
        Assert.False(cluster.IsServing);

        simulation.Heal(leader);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.True(cluster.IsServing);
        Assert.Throws<ArgumentException>("other", () => simulation.PartitionBetween(leader, client));
        Assert.Throws<ArgumentException>("other", () => simulation.PartitionBetween(leader, leader));
    });

    [Fact]
    public Task Healing_one_replica_leaves_another_cut_off() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        simulation.Partition(cluster.Replicas.First(replica => replica != cluster.Process));

        simulation.Heal(cluster.Process);
        await simulation.TimeProvider.DelayAsync(5 * Second);

        Assert.False(cluster.IsServing);
    });

    [Fact]
    public Task A_timed_cut_ends_no_other_cut_of_its_replica() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        Play(simulation, FaultKind.PartitionReplica, at: TimeSpan.Zero);
        simulation.Partition(leader);

        await simulation.TimeProvider.DelayAsync(20 * Second);
        Assert.False(cluster.IsServing);

        simulation.Heal(leader);
        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.True(cluster.IsServing);
    });

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    public Task The_end_of_a_leader_is_noticed_at_once_only_if_its_machine_can_tell(
        bool losesPower, bool isCutOff, bool isNoticed) => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        if (isCutOff)
            simulation.Partition(leader);

        Play(simulation, losesPower ? FaultKind.CutReplicaPower : FaultKind.CrashReplica, at: TimeSpan.Zero);
        await simulation.TimeProvider.DelayAsync(Second / 4);
        Assert.Equal(isNoticed, HasLeader());

        await simulation.TimeProvider.DelayAsync(3 * Second);
        Assert.True(HasLeader());

        bool HasLeader() => cluster.Process.Replica?.Running?.Ensemble.Mode == "leader";
    });

    [Fact]
    public Task The_order_can_be_checked_while_the_only_replica_is_down() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster(replicas: 1);
        simulation.Spawn("writer", async process => await process.Client.CreateAsync("/a"));
        await simulation.RunUntilQuietAsync();

        cluster.Process.Crash();

        simulation.Check.ZooKeeperOrder();
    });

    // A coalesced event stands only for the changes that a read at this moment would show.
    [Fact]
    public Task A_stream_is_judged_by_what_its_own_replica_has() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        foreach (char name in "abc")
            simulation.Spawn($"{name}", WatchLaterAsync);
        await PassUntilAsync(simulation.TimeProvider, 5 * Second);
        simulation.Partition(cluster.Replicas.First(replica => replica != cluster.Process));
        foreach (char name in "def") // Their sessions are writes.
            simulation.Spawn($"{name}", static _ => Task.CompletedTask);

        await simulation.TimeProvider.DelayAsync(Second / 5);

        IReadOnlyList<ObservedStream> streams = simulation.History.Streams;
        Assert.Contains(streams, stream => stream.Events.Single().Zxid < cluster.LastZxid);
        Assert.All(streams, stream => Assert.Equal(stream.Events.Single().Zxid, stream.HappenedBefore.Single()));

        async Task WatchLaterAsync(SimulatedProcess process)
        {
            await PassUntilAsync(process.TimeProvider, 5.1 * Second);
            await foreach (WatchEvent change in process.Client.WatchAsync("/a"))
                process.Log(change.ToString());
        }

        ValueTask PassUntilAsync(TimeProvider time, TimeSpan moment) => time.DelayAsync(moment - simulation.Elapsed);
    });

    [Fact]
    public Task A_single_replica_has_no_links_to_cut() => Simulation.RunAsync(1, simulation =>
    {
        Assert.Throws<ArgumentException>("process", () => simulation.Partition(simulation.Cluster(1).Process));
        return Task.CompletedTask;
    });

    [Fact]
    public Task A_replica_whose_power_a_test_cuts_loses_it_in_every_seed() =>
        Simulation.SweepAsync(10, async simulation =>
    {
        SimulatedProcess server = simulation.Cluster(replicas: 1).Process;
        SimulatedDisk disk = server.Replica!.Disk; // Not null: it is a replica.
        await simulation.TimeProvider.DelayAsync(Second);
        string[] unsynced = [.. Enumerable.Range(0, 40).Select(i => $"unsynced{i}")];
        Array.ForEach(unsynced, name => disk.Create(name).Dispose());

        server.CutPower();
        await simulation.TimeProvider.DelayAsync(11 * Second);

        Assert.NotEmpty(unsynced.Except(disk.Files.Keys));
    });

    [Fact]
    public Task A_replica_that_is_stopping_is_not_stopped_again() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        await simulation.TimeProvider.DelayAsync(5 * Second);
        SimulatedProcess leader = cluster.Process;
        simulation.Play(new FaultSchedule([
            new(TimeSpan.Zero, FaultKind.RestartReplica, 0, 10 * Second),
            new(TimeSpan.FromMilliseconds(1), FaultKind.RestartReplica, 0, TimeSpan.Zero),
        ]));

        await simulation.TimeProvider.DelayAsync(8 * Second);

        Assert.True(leader.IsCrashed);
        Assert.Contains(leader, cluster.Replicas);
    });

    [Fact]
    public Task A_slow_disk_makes_writes_wait() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.Cluster(replicas: 1);
        simulation.Spawn("writer", async process =>
        {
            Play(simulation, FaultKind.SlowReplicaDisk, at: TimeSpan.Zero);
            await process.TimeProvider.DelayAsync(Second);
            TimeSpan before = simulation.Elapsed;
            await process.Client.CreateAsync("/a");

            Assert.True(simulation.Elapsed - before >= Second);
        });

        await simulation.RunUntilQuietAsync();
    });

    [Fact]
    public Task An_ensemble_in_memory_suffers_from_none_of_them() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble ensemble = simulation.InMemory();
        foreach (FaultKind kind in OfReplicas)
            Play(simulation, kind, at: TimeSpan.Zero);

        await simulation.TimeProvider.DelayAsync(Second);

        Assert.False(ensemble.Process.IsPaused || ensemble.Process.IsCrashed);
    });

    /// <summary>Ten seconds of it, for whichever replica leads then.</summary>
    private static void Play(Simulation simulation, FaultKind kind, TimeSpan at) =>
        simulation.Play(new FaultSchedule([new ScheduledFault(at, kind, Process: 0, 10 * Second)]));
}
