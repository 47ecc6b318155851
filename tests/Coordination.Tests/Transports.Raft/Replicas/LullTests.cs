using Coordination.Ensemble;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using EventIds = Coordination.Transports.Raft.EventIds;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica with next to no requests takes a snapshot early, so that its next start is short.</summary>
public sealed class LullTests
{
    // The tree has 1,000 znodes: a busy replica waits for at least 375 entries, and one in a lull for 100.
    private const int Znodes = 1_000;

    private static readonly TimeSpan LongEnough = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData(new[] { 100, 6 }, "None")]
    [InlineData(new[] { 100, 5 }, "Short")]
    [InlineData(new[] { 100, 0, 0, 0 }, "Short")]
    [InlineData(new[] { 100, 6, 5, 5, 5 }, "Short")]
    [InlineData(new[] { 100, 5, 5, 5, 5 }, "Long")]
    [InlineData(new[] { 100, 0, 0, 0, 20 }, "Long")]
    [InlineData(new[] { 0, 0, 0, 0, 21 }, "None")]
    public void A_lull_has_at_most_twenty_requests_a_second(int[] requestsPerLook, string expected)
    {
        var counters = new EnsembleCounters();
        LullLength length = LullLength.None;
        var lull = new Lull(counters, changed => length = changed);

        foreach (int requests in requestsPerLook)
        {
            counters.Reads += requests / 2;
            counters.Commands += requests - (requests / 2);
            lull.Look(waitsForDisk: false);
        }

        Assert.Equal(expected, length.ToString());
    }

    [Fact]
    public void A_disk_that_hangs_ends_a_lull()
    {
        List<LullLength> changes = [];
        var lull = new Lull(new EnsembleCounters(), changes.Add);

        lull.Look(waitsForDisk: false);
        lull.Look(waitsForDisk: false);
        lull.Look(waitsForDisk: true);

        Assert.Equal([LullLength.Long, LullLength.None], changes);
    }

    [Fact]
    public Task A_batch_in_every_second_brings_no_early_snapshot() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5, ShareInLull = 0.1 };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await simulation.ConnectAsync(replica);
        long before = await FillAsync(world, client);

        for (int batch = 0; batch < 5; batch++)
        {
            await SetAsync(client, 50);
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(900));
        }

        Assert.Equal(before, NewestOf(world));
    });

    [Fact]
    public Task Heartbeats_do_not_prevent_a_lull() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5, ShareInLull = 0.1 };
        await using RunningReplica replica = world.Start();
        List<CoordinationClient> clients = [];
        for (int i = 0; i < 100; i++)
        {
            clients.Add(await simulation.ConnectAsync(replica));
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(33)); // So every second has heartbeats.
        }

        long before = await FillAsync(world, clients[0]);
        await SetAsync(clients[0], 200);
        long pings = replica.Ensemble.Counters.Pings;
        await simulation.TimeProvider.DelayAsync(LongEnough);

        Assert.InRange(replica.Ensemble.Counters.Pings - pings, 80, long.MaxValue);
        Assert.InRange(NewestOf(world), before + 100, long.MaxValue);
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
    });

    [Theory]
    [InlineData(10, 100_000)]
    [InlineData(10_000_000, 1_000_000)]
    public void A_lull_is_used_after_a_tenth_of_a_large_tree(int znodes, long entries) =>
        Assert.Equal(entries, SnapshotPolicy.Production.For(znodes, 100L * znodes).EntriesInLull);

    [Theory]
    [InlineData(50, false)]
    [InlineData(200, true)]
    public Task A_lull_brings_a_snapshot_if_it_spares_the_next_start_enough(int sets, bool isTaken) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5, ShareInLull = 0.1 };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await simulation.ConnectAsync(replica);
        long before = await FillAsync(world, client);

        await SetAsync(client, sets);
        await ReadAsync(simulation, client);
        Assert.Equal(before, NewestOf(world));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(1_300));

        Assert.Equal(isTaken, NewestOf(world) > before);
    });

    [Fact]
    public Task A_replica_that_starts_with_a_long_log_needs_no_write_to_shorten_it() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5, ShareInLull = 0.1 };
        long before;
        await using (RunningReplica first = world.Start())
        {
            await using CoordinationClient client = await simulation.ConnectAsync(first);
            before = await FillAsync(world, client);
            await SetAsync(client, 200);
        }

        Assert.Equal(before, NewestOf(world));
        await using RunningReplica second = world.Start();
        await simulation.TimeProvider.DelayAsync(LongEnough);

        Assert.InRange(NewestOf(world), before + 200, long.MaxValue);
    });

    [Fact]
    public Task Lulls_bring_no_further_attempts_on_a_full_disk() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { ShareOfTree = 0.5, ShareInLull = 0.1, SegmentBytes = 1 << 20 };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await simulation.ConnectAsync(replica);
        await FillAsync(world, client);
        world.Disk.Plan = (world.Disk.Steps + 1, DiskFault.Full);

        for (int lull = 0; lull < 3; lull++)
        {
            await SetAsync(client, 110);
            await simulation.TimeProvider.DelayAsync(LongEnough);
        }

        Assert.Single(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);
    });

    /// <summary>Fills the tree, and writes on until a snapshot has all of it. Returns its index.</summary>
    private static async Task<long> FillAsync(ReplicaUnderTest world, CoordinationClient client)
    {
        for (int i = 0; i < Znodes; i++)
            await client.CreateAsync($"/{i}");
        while (NewestOf(world) <= Znodes + 2)
            await SetAsync(client, 1);
        return NewestOf(world);
    }

    private static async Task SetAsync(CoordinationClient client, int times)
    {
        for (int i = 0; i < times; i++)
            await client.SetAsync("/0", new byte[1]);
    }

    private static async Task ReadAsync(Simulation simulation, CoordinationClient client)
    {
        const int Reads = 100;
        for (int i = 0; i < Reads; i++)
        {
            await client.ExistsAsync("/0");
            await simulation.TimeProvider.DelayAsync(LongEnough / Reads);
        }
    }

    private static long NewestOf(ReplicaUnderTest world) => new SnapshotFiles(world.Disk).List()[0].Index;
}
