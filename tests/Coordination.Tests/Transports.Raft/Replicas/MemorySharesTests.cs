using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class MemorySharesTests
{
    // All sizes are in MiB.
    [Theory]
    [InlineData(96, 4, 20, 12, 6)]
    [InlineData(400, 6, 50, 50, 25)]
    [InlineData(2_048, 16, 256, 256, 64)]
    [InlineData(1 << 20, 16, 256, 256, 64)]
    public void Limits_follow_the_memory_up_to_their_usual_size(
        long memory, int segment, long pending, long backlog, long log)
    {
        var options = new RaftReplicaOptions();
        var shares = new MemoryShares(memory << 20);

        shares.Limit(options);

        Assert.Equal(segment << 20, shares.SegmentBytes);
        Assert.Equal((pending << 20, backlog << 20), (options.PendingBytes, options.BacklogBytes));
        Assert.Equal(backlog << 20, options.UnwrittenBytes);
        Assert.Equal((log << 20, log << 20), (options.Snapshots.Bytes, options.Snapshots.BytesKept));
        Assert.InRange((2 * options.Snapshots.BytesPerTrim) + options.Snapshots.BytesKept, 1, shares.Bytes / 8);
        Assert.Equal(shares.Bytes / 8, options.Snapshots.RoomForMembersBytes);
    }

    [Fact]
    public Task One_client_that_writes_as_much_as_a_server_reads_is_not_refused() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation)
        {
            Configure = new MemoryShares(96 << 20).Limit,
            WritesOn = new DiskQueue(simulation.TimeProvider, () => TimeSpan.FromMilliseconds(10)),
        };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions
            {
                TimeProvider = simulation.TimeProvider,
                Random = simulation.Random.Fork("client"),
                MaxOutstandingBytes = new CoordinationServerOptions().MaxBufferedBytes,
            });
        byte[] data = new byte[1_000_000];

        await Task.WhenAll(Enumerable.Range(0, 30).Select(_ => client.SetAsync(ZPath.Root, data).AsTask()));

        Assert.Equal(30, (await client.GetAsync(ZPath.Root)).Stat.Version);
    });
}
