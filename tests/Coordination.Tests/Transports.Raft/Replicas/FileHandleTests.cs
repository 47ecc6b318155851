using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The transfer of a snapshot while one side has no free file handles.</summary>
public sealed class FileHandleTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    [Fact]
    public Task A_leader_sends_its_snapshot_when_it_has_handles_again() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, bytes: 0, static worlds =>
            worlds[0].Disk.LacksHandles = worlds[1].Disk.LacksHandles = true);

        Assert.InRange(Count(worlds, EventIds.SendingStopped), 1, 8);
        Assert.Equal(0, Count(worlds, EventIds.SnapshotDamaged));
    });

    [Fact]
    public Task A_leader_replaces_an_unreadable_one_when_it_has_handles_again() =>
        Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, bytes: 900_000, static worlds =>
        {
            foreach (SimulatedDisk disk in IsReceiving(worlds[2]) ? new[] { worlds[0].Disk, worlds[1].Disk } : [])
            {
                disk.LacksHandles = true;
                disk.Files[disk.Files.Keys.Max()!].IsUnreadable = true; // Not null: it has files.
            }
        });

        Assert.Equal(1, Count(worlds, EventIds.SnapshotDamaged));
    });

    /// <summary>Without writes no other snapshot becomes due.</summary>
    [Fact]
    public Task A_leader_tries_again_to_write_the_snapshot_that_replaces_an_unreadable_one() =>
        Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, bytes: 900_000, static worlds =>
        {
            foreach (SimulatedDisk disk in new[] { worlds[0].Disk, worlds[1].Disk })
            {
                disk.LacksHandles = Count(worlds, EventIds.SnapshotDamaged) > 0;
                disk.Files[disk.Files.Keys.Max()!].IsUnreadable = true; // Not null: it has files.
            }
        });

        Assert.Equal(1, Count(worlds, EventIds.NoRoomForSnapshot));
    });

    [Theory]
    [InlineData(0)]
    [InlineData(900_000)]
    public Task A_member_that_cannot_create_the_file_gets_it_later(int bytes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds =
            await CatchUpAsync(simulation, bytes, static worlds => worlds[2].Disk.LacksHandles = true);

        Assert.InRange(Count(worlds, EventIds.ReceivingStopped), 1, 2);
    });

    [Fact]
    public Task A_member_that_cannot_sync_the_directory_gets_it_later() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(
            simulation, bytes: 900_000, static worlds => worlds[2].Disk.LacksHandles |= IsReceiving(worlds[2]));

        Assert.Equal(2, Count(worlds, EventIds.ReceivingStopped)); // The second attempt comes after 4 s.
        Assert.Equal(1, Count(worlds, EventIds.SnapshotReceived));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Replicas_that_end_during_a_transfer_close_its_files(bool isReadOnly) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await WriteAsync(simulation, world.Replicas[1], 3, bytes: 900_000);
        await WriteAsync(simulation, world.Replicas[1], 100, bytes: 0);
        world.Start(3, 1, 2, 3);
        while (!world.DiskOf(3).Files.Keys.Any(name => name.EndsWith(".received.tmp", StringComparison.Ordinal)))
            await world.PassAsync(1);
        if (isReadOnly)
            world.DiskOf(3).MakeReadOnly();

        await Task.WhenAll(world.Replicas.Values.Select(replica => replica.DisposeAsync().AsTask()));

        Assert.All(world.Replicas.Keys, id => Assert.Equal(0, world.DiskOf(id).OpenFiles));
    });

    private static int Count(ReplicaUnderTest[] worlds, int id) =>
        worlds.Sum(world => world.Log.Lines.Count(line => line.Id == id));

    private static bool IsReceiving(ReplicaUnderTest world) =>
        world.Disk.Files.Keys.Any(name => name.EndsWith(".tmp", StringComparison.Ordinal));

    /// <summary>Replica 3 comes back and needs a snapshot. The handles are back 5 s later.</summary>
    /// <param name="simulation">Where it runs.</param>
    /// <param name="bytes">The size of each of three znodes.</param>
    /// <param name="disturb">Called in these 5 s before all work on a disk.</param>
    private static async Task<ReplicaUnderTest[]> CatchUpAsync(
        Simulation simulation, int bytes, Action<ReplicaUnderTest[]> disturb)
    {
        var network = new SimulatedNetwork(simulation);
        var disks = new WatchedWork(simulation.TimeProvider);
        ReplicaUnderTest[] worlds = [.. Members.Select(member =>
            new ReplicaUnderTest(simulation, member.Id) { SegmentBytes = 4 << 20, WritesOn = disks })];
        RunningReplica[] replicas = [.. Members.Select((_, i) => Start(i))];
        await WriteAsync(simulation, replicas[0], 1, bytes: 0);
        network.Remove(3);
        await replicas[2].DisposeAsync();
        worlds[2].Disk.Kill();
        await WriteAsync(simulation, replicas[0], 3, bytes);
        await WriteAsync(simulation, replicas[0], 100, bytes: 0);

        replicas[2] = Start(2);
        disks.Before = () => disturb(worlds);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(5));
        Assert.All(replicas, replica => Assert.Null(replica.Ensemble.Failure));
        Assert.NotEqual(replicas[0].Ensemble.LastZxid, replicas[2].Ensemble.LastZxid);
        disks.Before = null;
        Array.ForEach(worlds, world => world.Disk.LacksHandles = false);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(10));

        Assert.Equal(replicas[0].Ensemble.LastZxid, replicas[2].Ensemble.LastZxid);
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();
        return worlds;

        RunningReplica Start(int i) => worlds[i].Start(network.Connect(Members[i].Id), Members);
    }

    private static async Task WriteAsync(Simulation simulation, RunningReplica replica, int times, int bytes)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random });
        for (int i = 0; i < times; i++)
            await client.CreateAsync("/a-", new byte[bytes], CreateMode.PersistentSequential);
    }

    private sealed class WatchedWork(SimulatedTimeProvider time) : IWorkScheduler
    {
        public Action? Before { get; set; }

        public void Post(IThreadPoolWorkItem item)
        {
            Before?.Invoke();
            time.Post(item, TimeSpan.Zero);
        }
    }
}
