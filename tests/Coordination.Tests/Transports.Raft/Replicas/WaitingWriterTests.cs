using Coordination.Testing;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A remote client's heartbeat waits behind its write. Its session has a time-out of 10 s.</summary>
public sealed class WaitingWriterTests
{
    /// <summary>The links need 12 s for the writes.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public Task It_keeps_its_connection_while_the_writes_of_others_are_committed(bool isAtLeader) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Snapshots = new(Bytes: 1L << 30) };
        await world.StartThreeAsync();
        SlowLink link = LinkTo(simulation, world, isAtLeader ? world.Leader : (byte)((world.Leader % 3) + 1));
        List<CoordinationClient> clients = [];
        for (int i = 0; i < 120; i++)
            clients.Add(await CoordinationClient.ConnectAsync(link, OptionsOf(simulation)));
        world.Network.BytesPerSecond = 1e7;
        byte[] data = new byte[1_000_000];

        Stat[] written = await Task.WhenAll(clients.Select(client => client.SetAsync("/", data).AsTask()));

        Assert.Equal(Enumerable.Range(1, clients.Count), written.Select(static stat => stat.Version).Order());
        Assert.Equal(clients.Count, link.Connections);
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_leaves_a_replica_that_applies_only_the_writes_of_other_replicas() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        CoordinationClient client = await ConnectAsync(simulation, world, (byte)((world.Leader % 3) + 1), world.Leader);
        world.Network.Loses = static (_, message) => message is PeerMessage.Commands;

        Task written = client.CreateAsync("/mine").AsTask();
        for (int i = 0; i < 20; i++)
            await Task.WhenAll(world.WriteAsync(1), world.PassAsync(200));

        Assert.True(written.IsCompletedSuccessfully);
        await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_leaves_such_a_replica_in_a_cluster_with_slow_disks_too() =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeSpan latency = TimeSpan.Zero;
        MemberWorld world = await StartAsync(simulation, peers: 3, _ => latency);
        CoordinationClient client = await ConnectAsync(simulation, world, (byte)((world.Leader % 3) + 1), world.Leader);
        CoordinationClient other = await ConnectAsync(simulation, world, world.Leader);
        world.Network.Loses = static (_, message) => message is PeerMessage.Commands;
        latency = TimeSpan.FromMilliseconds(400);

        Task written = client.CreateAsync("/mine").AsTask();
        for (TimeSpan end = simulation.Elapsed + TimeSpan.FromSeconds(9); simulation.Elapsed < end;)
            await other.SetAsync("/", "new"u8.ToArray());

        Assert.True(written.IsCompletedSuccessfully);
        await client.DisposeAsync();
        await other.DisposeAsync();
        await world.StopAllAsync();
    });

    /// <summary>The disk of the replica <paramref name="first"/> hangs one write earlier.</summary>
    [Theory, InlineData(0, 0), InlineData(1, 0), InlineData(3, 0), InlineData(3, 1), InlineData(3, 2), InlineData(3, 3)]
    public Task It_keeps_its_session_while_all_disks_hang(int peers, byte first) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var latencies = new TimeSpan[4];
        MemberWorld world = await StartAsync(simulation, peers, id => latencies[id]);
        SlowLink[] links = [.. world.Replicas.Keys.Select(id => LinkTo(simulation, world, id))];
        CoordinationClient[] clients = await Task.WhenAll(
            links.Select(async link => await CoordinationClient.ConnectAsync(link, OptionsOf(simulation))));

        latencies[first] = TimeSpan.FromSeconds(40);
        await clients[0].CreateAsync("/last");
        Array.Fill(latencies, TimeSpan.FromSeconds(40));
        Task<Stat>[] writes = [.. clients.Select(client => client.SetAsync("/", "new"u8.ToArray()).AsTask())];
        await world.PassAsync(39_000);
        Array.Clear(latencies);

        Assert.DoesNotContain(writes, static write => write.IsCompleted);
        await Task.WhenAll(writes);
        await world.PassAsync(20_000);
        Assert.All(links, static link => Assert.Equal(1, link.Connections));
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_keeps_its_session_if_its_write_was_late_before_all_disks_hung() =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeSpan latency = TimeSpan.Zero;
        MemberWorld world = await StartAsync(simulation, peers: 3, _ => latency);
        CoordinationClient client = await ConnectAsync(simulation, world, (byte)((world.Leader % 3) + 1));
        ICoordinationSession session = client.Session;
        world.Network.Loses = (_, message) => message is PeerMessage.Commands && latency == TimeSpan.Zero;
        Task written = client.CreateAsync("/mine").AsTask();
        for (int i = 0; i < 5; i++)
            await Task.WhenAll(world.WriteAsync(1), world.PassAsync(100));

        latency = TimeSpan.FromSeconds(20);
        await world.PassAsync(15_000);

        Assert.Equal((false, true), (written.IsCompleted, session.IsValid));
        (latency, world.Network.Loses) = (TimeSpan.Zero, static (_, _) => false);
        await written;
        await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public Task It_is_not_held_up_by_a_replica_if_only_that_disk_hangs(byte slow) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeSpan latency = TimeSpan.Zero;
        MemberWorld world = await StartAsync(simulation, peers: 3, id => id == slow ? latency : TimeSpan.Zero);
        CoordinationClient client = await ConnectAsync(simulation, world, slow, (byte)((slow % 3) + 1));

        latency = TimeSpan.FromSeconds(40);
        for (int i = 0; i < 200; i++)
        {
            long began = simulation.TimeProvider.GetTimestamp();
            await client.SetAsync("/", "new"u8.ToArray());
            Assert.InRange(simulation.TimeProvider.GetElapsedTime(began).TotalSeconds, 0, 4);
        }

        latency = TimeSpan.Zero;
        await client.DisposeAsync();
        await world.PassAsync(40_000);
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> StartAsync(Simulation simulation, int peers, Func<byte, TimeSpan> latencyOf)
    {
        var world = new MemberWorld(simulation);
        byte[] ids = peers == 3 ? [1, 2, 3] : [1];
        foreach (byte id in ids)
        {
            world.WritesOn = new DiskQueue(simulation.TimeProvider, () => latencyOf(id));
            world.Start(id, ids[..peers]);
        }

        await world.PassAsync(5_000);
        return world;
    }

    private static async Task<CoordinationClient> ConnectAsync(
        Simulation simulation, MemberWorld world, params byte[] ids) => await CoordinationClient.ConnectOverAnyAsync(
        [.. ids.Select(id => LinkTo(simulation, world, id))], OptionsOf(simulation));

    private static SlowLink LinkTo(Simulation simulation, MemberWorld world, byte id) =>
        new(world.TransportOf(id), simulation.TimeProvider, bytesPerSecond: 1e7) { PassesReceipts = true };

    private static CoordinationClientOptions OptionsOf(Simulation simulation) =>
        new() { TimeProvider = simulation.TimeProvider, Random = simulation.Random };
}
