using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A start checks the entries before the newest snapshot, and uses them if that one is damaged.</summary>
public sealed class NewestSnapshotTests
{
    private const int Znodes = 200;
    private const int Torn = 5000;

    [Fact]
    public Task Damage_to_the_log_before_it_is_refused() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        string oldest = world.Disk.SegmentNames()[0];
        world.Disk.Files[oldest].Bytes[SegmentHeader.Size + 20] ^= 1;

        StorageException refused = Assert.Throws<StorageException>(() => world.Start());

        Assert.StartsWith($"disk:{oldest} is damaged at offset 4096:", refused.Message);
    });

    [Fact]
    public Task If_it_is_damaged_the_older_one_is_used() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        world.Disk.Files[world.Disk.SnapshotNames()[^1]].Bytes[1_000] ^= 1;
        SimulatedFile last = world.Disk.Files[world.Disk.SegmentNames()[^1]];
        last.Bytes[^1] = 1; // The rest of a write that was never finished.

        Assert.Equal(Znodes, await CountAsync(simulation, world));
        Assert.Single(world.Log.Lines, line => line.Id == Torn);
    });

    [Fact]
    public Task A_member_keeps_the_entries_that_others_may_need() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        using DataDirectory directory = DataDirectory.Open(world.Disk, 1, new StorageOptions());
        IReadOnlyList<LogPosition> snapshots = directory.Snapshots.List();
        NewestSnapshot newest =
            Assert.IsType<NewestSnapshot>(NewestSnapshot.Begin(directory, new(EntriesKept: 10), isAlone: false));

        using WriteAheadLog log = newest.OpenLog(out RecoveredLog recovered);

        RestoredTree tree = Assert.IsType<RestoredTree>(newest.TakeFor(recovered));
        Assert.InRange(recovered.Start.Index, snapshots[1].Index + 1, tree.Header.Position.Index - 10);
    });

    [Fact]
    public Task A_start_that_has_failed_loads_it_no_more() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        using DataDirectory directory = DataDirectory.Open(world.Disk, 1, new StorageOptions());
        LogPosition position = directory.Snapshots.List()[0];
        NewestSnapshot newest =
            Assert.IsType<NewestSnapshot>(NewestSnapshot.Begin(directory, new(EntriesKept: 10), isAlone: true));
        using IReadableFile file = Assert.IsAssignableFrom<IReadableFile>(directory.Snapshots.Open(position));

        newest.Cancel();

        Assert.Throws<OperationCanceledException>(() => newest.FaultOf(position));
        Assert.Throws<OperationCanceledException>(
            () => RestoredTree.TryLoad(file, position, directory.Snapshots.Cluster, out _, isOver: () => true));
    });

    private static async Task<ReplicaUnderTest> FillAsync(Simulation simulation)
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await ConnectAsync(simulation, replica);
        await client.CreateAsync("/a");
        for (int i = 0; i < Znodes; i++)
            await client.CreateAsync($"/a/{i}", new byte[1_000]);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        return world;
    }

    private static async Task<int> CountAsync(Simulation simulation, ReplicaUnderTest world)
    {
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await ConnectAsync(simulation, replica);
        return (await client.GetChildrenAsync("/a")).Names.Count;
    }

    private static ValueTask<CoordinationClient> ConnectAsync(Simulation simulation, RunningReplica replica) =>
        CoordinationClient.ConnectAsync(new ReplicaTransport(replica.Ensemble), new CoordinationClientOptions
        {
            TimeProvider = simulation.TimeProvider,
            Random = simulation.Random.Fork("client"),
        });
}
