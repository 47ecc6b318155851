using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class SnapshotPolicyTests
{
    [Theory]
    [InlineData(0, 0, 100_000, 64 << 20)]
    [InlineData(200_000, 20_000_000, 100_000, 64 << 20)]
    [InlineData(1_000_000, 110_000_000, 500_000, 79_000_000)]
    [InlineData(1_000, 1_000_000_000, 2_500_120, 500_024_000)]
    [InlineData(int.MaxValue, 1L << 40, 3_006_477_107, 601_295_421_416)]
    public void The_log_of_a_large_tree_grows_to_half_of_it(int znodes, long bytes, long entries, long logBytes)
    {
        SnapshotPolicy limits = SnapshotPolicy.Production.For(znodes, bytes);

        Assert.Equal((entries, logBytes), (limits.Entries, limits.Bytes));
    }

    [Fact]
    public Task A_replica_follows_its_tree_also_after_a_restart() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5 };
        for (int start = 0; start < 2; start++)
        {
            await using RunningReplica replica = world.Start();
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(
                new ReplicaTransport(replica.Ensemble),
                new CoordinationClientOptions
                {
                    TimeProvider = simulation.TimeProvider,
                    Random = simulation.Random.Fork($"client {start}"),
                });
            for (int i = 0; i < (start == 0 ? 1_000 : 0); i++)
                await client.CreateAsync($"/{i}");
            for (int i = 0; i < 1_300 - (600 * start); i++)
                await client.SetAsync("/0", new byte[1]);

            IReadOnlyList<LogPosition> newest = new SnapshotFiles(world.Disk).List();
            Assert.InRange(newest[0].Index - newest[1].Index, 375, 630);
        }
    });

    /// <summary>Otherwise all replicas would write their snapshots at once.</summary>
    [Fact]
    public Task The_limit_varies_by_a_quarter() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation); // Its limit is 40 entries.
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await simulation.ConnectAsync(replica);
        SortedSet<long> taken = [];

        for (int i = 0; i < 1_000; i++)
        {
            await client.SetAsync("/", new byte[1]);
            taken.UnionWith(new SnapshotFiles(world.Disk).List().Select(position => position.Index));
        }

        long[] distances = [.. taken.Skip(1).Zip(taken, static (later, earlier) => later - earlier)];
        Assert.InRange(distances.Min(), 30, 35);
        Assert.InRange(distances.Max(), 45, 51);
    });

    [Fact]
    public Task A_tree_that_has_lost_most_of_its_data_gets_a_small_snapshot() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            Snapshots = new SnapshotPolicy(Entries: 1_000, Bytes: 100_000) { ShareOfTree = 0.5 },
        };
        await world.StartVotersAsync(1);
        await using CoordinationClient client = await world.ConnectAsync("client", 1);
        for (int i = 0; i < 200; i++)
            await client.CreateAsync($"/{i}", new byte[10_000]);
        await world.PassAsync(10_000);
        Assert.InRange(NewestBytes(), 1_000_000, 2_100_000);

        for (int i = 0; i < 200; i++)
            await client.DeleteAsync($"/{i}");
        await world.PassAsync(10_000);

        Assert.InRange(NewestBytes(), 1, 110_000);
        await world.StopAllAsync();

        long NewestBytes()
        {
            using IReadableFile? file = new SnapshotFiles(world.DiskOf(1)).Open(world.SnapshotsOf(1)[0]);
            return file?.Length ?? 0;
        }
    });
}
