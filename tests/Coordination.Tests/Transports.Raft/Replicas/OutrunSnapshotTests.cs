using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A snapshot keeps its pace, until the writes beside it would make the next start too long.</summary>
public sealed class OutrunSnapshotTests
{
    private const int Limit = 5_000;

    // A snapshot is due after 3,750 to 6,250 writes, and up to 1,024 are applied at a time.
    [Theory]
    [InlineData(3_000, 20_000, false)]
    [InlineData(3_000, 27_000, true)]
    [InlineData(4_500, 10_000, false)]
    [InlineData(10_000, 0, true)]
    public Task Four_limits_of_sets_end_the_pace_and_far_fewer_creates(int creates, int sets, bool isHurried) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var disk = new WithoutSnapshots(WorkScheduler.For(simulation.TimeProvider));
        var world = new ReplicaUnderTest(simulation)
        {
            SegmentBytes = 4 << 20,
            WritesOn = disk,
            Configure = options => options.Snapshots = new SnapshotPolicy(Entries: Limit),
        };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);

        await Task.WhenAll(Enumerable.Range(0, creates + sets).Select(Task (i) => i < creates
            ? client.CreateAsync($"/z{i}").AsTask()
            : client.SetAsync("/", new byte[1]).AsTask()));

        bool wasHurried = replica.IsSnapshotHurried;
        disk.Snapshots.Run(); // The replica waits for it when it ends.
        Assert.Equal(isHurried, wasHurried);
    });

    [Fact]
    public Task A_snapshot_that_stands_still_is_warned_of_every_minute() => Simulation.RunAsync(1, async simulation =>
    {
        var disk = new WithoutSnapshots(WorkScheduler.For(simulation.TimeProvider));
        var world = new ReplicaUnderTest(simulation) { WritesOn = disk };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        for (int i = 0; i < 55; i++)
            await client.CreateAsync($"/z{i}");

        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(130));
        disk.Snapshots.Run();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(130));

        Assert.Equal(2, world.Log.Lines.Count(line => line.Id == EventIds.SnapshotHangs));
    });

    /// <summary>Writes the log at once, and keeps snapshots back.</summary>
    private sealed class WithoutSnapshots(IWorkScheduler others) : IWorkScheduler
    {
        public LaterWork Snapshots { get; } = new();

        public void Post(IThreadPoolWorkItem item) => (item is SnapshotTaker ? Snapshots : others).Post(item);
    }
}
