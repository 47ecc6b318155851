using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Three replicas that keep few entries in memory, and take a snapshot only for a member.</summary>
internal static class TrimmingCluster
{
    public const int DataBytes = 1_000;
    public const int WritesPerTrim = 20;

    public static async Task<MemberWorld> StartAsync(Simulation simulation, long roomForMembers = 0)
    {
        var world = new MemberWorld(simulation)
        {
            Snapshots = new SnapshotPolicy(EntriesKept: 0)
            {
                BytesPerTrim = WritesPerTrim * DataBytes,
                RoomForMembersBytes = roomForMembers,
            },
            SegmentBytes = 1 << 20,
            WritesOn = new SlowSnapshots(simulation.TimeProvider),
        };
        await world.StartThreeAsync();
        await CreateAsync(world, 5 * WritesPerTrim);
        return world;
    }

    public static async Task CreateAsync(MemberWorld world, int count)
    {
        await using CoordinationClient client = await world.ConnectAsync($"writer of {count}", world.Leader);
        for (int i = 0; i < count; i++)
            await client.CreateAsync("/z", new byte[DataBytes], CreateMode.PersistentSequential);
    }

    public static async Task WriteSteadilyAsync(MemberWorld world)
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
