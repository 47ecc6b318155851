using System.Runtime.InteropServices;
using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica whose memory has changed: one bit of what it holds.</summary>
public sealed class StateDigestTests
{
    private const int StatesDiffer = 5025;

    // A snapshot would find the damage before the members compare their states.
    private static readonly SnapshotPolicy NoSnapshots = new(Entries: 10_000, EntriesKept: 10, EntriesPerDigest: 16);

    [Theory]
    [InlineData("follower")]
    [InlineData("leader")]
    public Task It_stops_and_the_others_go_on_also_if_it_leads(string mode) =>
        Simulation.RunAsync(2, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, NoSnapshots);
        byte bad = world.Replicas.First(replica => replica.Value.Ensemble.Mode == mode).Key;
        await SpoilAsync(world, bad);

        await WriteAsync(world);

        Assert.Equal([bad], FailedOf(world));
        Assert.Contains("which are the majority", world.Replicas[bad].Ensemble.Failure?.Message);
        Assert.Contains(world.LogOf(bad).Lines, line => line.Text.Contains("replace the member"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task While_nobody_can_tell_which_is_right_both_go_on_and_say_so() =>
        Simulation.RunAsync(3, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, NoSnapshots);
        await world.StopAsync(3);
        await SpoilAsync(world, 1);
        await WriteAsync(world);
        Assert.Empty(FailedOf(world));
        Assert.Contains(world.LogOf(2).Lines, line => line.Id == StatesDiffer);

        world.Start(3, 1, 2, 3);
        await world.PassAsync(2_000);
        await WriteAsync(world);

        Assert.Equal([1], FailedOf(world));
        await world.StopAllAsync();
    });

    /// <summary>The digest of the tree still has the old data, so only a snapshot shows the damage.</summary>
    [Fact]
    public Task Damage_to_a_znode_that_nobody_writes_gets_into_no_snapshot() =>
        Simulation.RunAsync(4, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using (CoordinationClient reader = await world.ConnectAsync("reader", 1))
            await FlipAsync(reader);

        await WriteAsync(world);
        await WriteAsync(world);

        Assert.Equal([1], FailedOf(world));
        Assert.Contains("does not match the digest", world.Replicas[1].Ensemble.Failure?.Message);
        await world.StopAsync(1);
        world.Start(1, 1, 2, 3);
        await using (CoordinationClient reader = await world.ConnectAsync("second reader", 1))
            Assert.Equal(new byte[1_000], (await reader.GetAsync("/a")).Data.ToArray());
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> FoundAsync(Simulation simulation, SnapshotPolicy? snapshots = null)
    {
        var world = new MemberWorld(simulation) { Snapshots = snapshots };
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await using CoordinationClient client = await world.ConnectAsync("founder", 1, 2, 3);
        await client.CreateAsync("/a", new byte[1_000]);
        await client.CreateAsync("/b");
        await world.PassAsync(1_000);
        return world;
    }

    private static async Task SpoilAsync(MemberWorld world, byte id)
    {
        await using CoordinationClient client = await world.ConnectAsync("reader", id);
        await FlipAsync(client);
        await client.SetAsync("/a", default); // The digest is kept up to date by what changes: the old data leaves it.
    }

    // Long data that a client in the same process reads is the tree's own memory.
    private static async Task FlipAsync(CoordinationClient client)
    {
        ReadOnlyMemory<byte> data = (await client.GetAsync("/a")).Data;
        Assert.True(MemoryMarshal.TryGetArray(data, out ArraySegment<byte> bytes));
        bytes.Array![bytes.Offset] ^= 1; // Not null: it is an array.
    }

    private static async Task WriteAsync(MemberWorld world)
    {
        await using CoordinationClient client = await world.ConnectAsync("writer", 1, 2, 3);
        for (int i = 0; i < 40; i++)
            await client.SetAsync("/b", default);
        await world.PassAsync(2_000);
    }

    private static IEnumerable<byte> FailedOf(MemberWorld world) =>
        world.Replicas.Where(replica => replica.Value.Failed.IsCancellationRequested).Select(replica => replica.Key);
}
