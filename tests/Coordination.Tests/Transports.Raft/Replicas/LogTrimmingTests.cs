using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Entries leave the memory although no snapshot is due.</summary>
public sealed class LogTrimmingTests
{
    private const int DataBytes = 1_000;
    private const int WritesPerTrim = 20;

    [Theory, InlineData(WritesPerTrim - 5, false), InlineData(2 * WritesPerTrim, true)]
    public Task A_member_needs_a_snapshot_after_two_steps_and_none_within_one(int missed, bool needsSnapshot) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, missed);
        Assert.Empty(world.SnapshotsOf(leader));

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.Equal(needsSnapshot, world.HasGotSnapshot(absent));
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Without_room_for_a_snapshot_the_entries_stay() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        world.DiskOf(leader).FreeBytes = WritesPerTrim * DataBytes;
        await CreateAsync(world, 3 * WritesPerTrim);

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.False(world.HasGotSnapshot(absent));
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_catches_up_soon_after_writes_have_outdated_each_snapshot_for_long() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        world.Start(absent, 1, 2, 3);
        await WriteSteadilyAsync(world);

        Assert.False(world.HasGotSnapshot(absent));
        await world.PassAsync(5_000);

        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Without_memory_for_a_snapshot_the_attempts_get_rarer_although_entries_leave() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        world.DiskOf(leader).SnapshotsLackMemory = true;
        world.Start(absent, 1, 2, 3);
        await WriteSteadilyAsync(world);

        Assert.False(world.Replicas[leader].Failed.IsCancellationRequested);
        world.DiskOf(leader).SnapshotsLackMemory = false;
        await world.PassAsync(60_000);
        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_disk_keeps_trimmed_entries_for_the_next_start() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        int znodes = world.Replicas[world.Leader].Ensemble.ZnodeCount;
        await world.StopAllAsync();

        await world.StartThreeAsync();

        Assert.All(world.Replicas.Keys, id => Assert.Empty(world.SnapshotsOf(id)));
        Assert.All(world.Replicas.Values, replica => Assert.Equal(znodes, replica.Ensemble.ZnodeCount));
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> StartAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation)
        {
            Snapshots = new SnapshotPolicy(EntriesKept: 0)
            {
                BytesPerTrim = WritesPerTrim * DataBytes,
                RoomForMembersBytes = 0,
            },
            WritesOn = new SlowSnapshots(simulation.TimeProvider),
        };
        await world.StartThreeAsync();
        await CreateAsync(world, 5 * WritesPerTrim);
        return world;
    }

    private static async Task CreateAsync(MemberWorld world, int count)
    {
        await using CoordinationClient client = await world.ConnectAsync($"writer of {count}", world.Leader);
        for (int i = 0; i < count; i++)
            await client.CreateAsync("/z", new byte[DataBytes], CreateMode.PersistentSequential);
    }

    private static async Task WriteSteadilyAsync(MemberWorld world)
    {
        await using CoordinationClient writer = await world.ConnectAsync("steady writer", world.Leader);
        for (int i = 0; i < 350; i++)
        {
            await writer.SetAsync(ZPath.Root, new byte[WritesPerTrim * DataBytes]);
            await world.PassAsync(100);
        }
    }

    private sealed class SlowSnapshots(SimulatedTimeProvider time) : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item) =>
            time.Post(item, item is SnapshotTaker ? TimeSpan.FromSeconds(1) : TimeSpan.Zero);
    }
}
