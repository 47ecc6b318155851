using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class LostConnectionTests
{
    /// <summary>What a follower has handed on is lost with its connection, and the leader goes on leading.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public Task A_write_that_is_lost_on_its_way_to_the_leader_is_sent_again_at_once(bool isNoticed) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartThreeAsync(simulation);
        byte leader = world.Leader;
        byte follower = (byte)(leader % 3 + 1);
        await using CoordinationClient client = await world.ConnectAsync("a", follower);
        TimeSpan before = simulation.Elapsed;

        Task<ZPath> write = client.CreateAsync("/a").AsTask();
        await world.PassAsync(2);
        if (isNoticed)
            world.Network.Break(follower, leader);
        else
            world.Network.Reset(follower, leader);
        await write;

        Assert.Equal("leader", world.Replicas[leader].Ensemble.Mode);
        Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, TimeSpan.FromMilliseconds(500));
        await world.StopAllAsync();
    });

    /// <summary>The repetition of a write is lost, and the write is committed from its first copy.</summary>
    [Fact]
    public Task A_lost_repetition_holds_up_no_later_write() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartThreeAsync(simulation);
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));
        await using CoordinationClient client = await world.ConnectAsync("a", follower);
        int copies = 0;
        world.Network.Loses = (_, message) => message is PeerMessage.Commands && ++copies == 2;
        Task<ZPath> write = client.CreateAsync("/a").AsTask();
        await world.PassAsync(7);
        world.Network.Reset(follower, leader);
        await write;
        await world.PassAsync(100);
        Assert.Equal(2, copies);

        world.Network.Reset(follower, leader);
        await world.PassAsync(100);
        TimeSpan before = simulation.Elapsed;
        await client.CreateAsync("/b");

        Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, world.Tick);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_sync_that_is_lost_on_its_way_to_the_leader_is_soon_asked_again() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartThreeAsync(simulation);
        byte follower = (byte)((world.Leader % 3) + 1);
        await using CoordinationClient client = await world.ConnectAsync("a", follower);
        TimeSpan before = simulation.Elapsed;

        Task sync = client.SyncAsync(ZPath.Root).AsTask();
        await world.PassAsync(2);
        world.Network.Reset(follower, world.Leader);
        await sync;

        Assert.InRange(simulation.Elapsed - before, world.Tick, 3 * world.Tick);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_follower_whose_snapshot_is_lost_on_its_way_gets_another() =>
        Simulation.SweepAsync(TestScale.Cases(6, quick: 3), async simulation =>
    {
        MemberWorld world = await StartThreeAsync(simulation);
        byte leader = world.Leader;
        byte follower = (byte)(leader % 3 + 1);
        await world.StopAsync(follower);
        await using CoordinationClient client = await world.ConnectAsync("a", leader);
        for (int i = 0; i < 200; i++)
            await client.CreateAsync($"/{i}");

        world.Start(follower, 1, 2, 3);
        while (world.Replicas[follower].Ensemble.Mode is null && simulation.Random.Chance(0.98))
            await world.PassAsync(2);
        world.Network.Break(leader, follower);

        await world.PassAsync(10_000);
        Assert.Equal(
            world.Replicas[leader].Ensemble.LastZxid, world.Replicas[follower].Ensemble.LastZxid);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_snapshot_whose_sender_has_gone_leaves_nothing_on_the_disk_after_two_minutes() =>
        Simulation.RunAsync(3, async simulation =>
    {
        MemberWorld world = await StartThreeAsync(simulation);
        byte leader = world.Leader;
        byte follower = (byte)(leader % 3 + 1);
        await world.StopAsync(follower);
        await using (CoordinationClient client = await world.ConnectAsync("a", leader))
        {
            for (int i = 0; i < 4; i++)
                await client.CreateAsync($"/large-{i}", new byte[900_000]);
            for (int i = 0; i < 100; i++)
                await client.CreateAsync($"/small-{i}");
        }

        // Without the third nobody else can send a snapshot.
        await world.StopAsync((byte)(follower % 3 + 1));
        world.Start(follower, 1, 2, 3);
        for (int time = 0; time < 20_000 && !IsReceiving(); time++)
            await world.PassAsync(1);
        Assert.True(IsReceiving());
        await world.StopAsync(leader);
        await world.PassAsync(119_000);
        Assert.True(IsReceiving());
        await world.PassAsync(2_000);

        Assert.False(IsReceiving());
        await world.StopAllAsync();

        bool IsReceiving() => world.DiskOf(follower).Files.Keys.Any(static name =>
            name.StartsWith("snap/", StringComparison.Ordinal) && name.EndsWith(".tmp", StringComparison.Ordinal));
    });

    [Fact]
    public Task A_replica_that_has_failed_is_disconnected_before_it_is_disposed() =>
        Simulation.RunAsync(4, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte failed = world.Leader;
        world.DiskOf(failed).MakeReadOnly();
        await using CoordinationClient client = await world.ConnectAsync("a", (byte)(failed % 3 + 1));
        await client.CreateAsync("/a");
        Assert.True(world.Replicas[failed].Failed.IsCancellationRequested);

        int arrived = 0;
        world.Network.Loses = (to, _) =>
        {
            arrived += to == failed ? 1 : 0;
            return false;
        };
        await world.PassAsync(3_000);

        Assert.Equal(0, arrived);
        await world.StopAllAsync();
    });

    /// <summary>Its client may have checked by then, with a new session, that it has not happened.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public Task The_write_of_a_client_that_was_disconnected_is_not_made_after_an_outage(bool leads) =>
        Simulation.RunAsync(2, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte cutOff = leads ? world.Leader : (byte)(world.Leader % 3 + 1);
        var sink = new RecordingSink();
        using ITransportConnection writer = world.TransportOf(cutOff).Open(sink);
        writer.Connect(new ConnectRequest(SessionId.None, default, 30_000, default, AcceptsReadOnly: false));
        await world.PassAsync(200);

        world.CutOff(cutOff);
        writer.Send(new RequestHeader(1, 0), new CreateRequest("/late", default, Acl.Open, CreateMode.Persistent));
        await world.PassAsync(5_000);
        Assert.Equal(["connected", "Disconnected"], sink.Told);
        world.Network.Heal();
        await world.PassAsync(5_000);

        await using (CoordinationClient client = await world.ConnectAsync("a", cutOff))
        {
            await client.CreateAsync("/new");
            Assert.Null(await client.ExistsAsync("/late"));
        }

        await world.StopAllAsync();
    });

    /// <summary>A replica that is cut off takes clients for a moment longer, and cannot commit what they ask.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public Task A_session_is_not_moved_back_to_a_replica_that_its_client_has_given_up(bool leads) =>
        Simulation.RunAsync(2, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte cutOff = leads ? world.Leader : (byte)(world.Leader % 3 + 1);
        byte other = (byte)(cutOff % 3 + 1);
        var asked = new ConnectRequest(SessionId.None, default, 30_000, default, AcceptsReadOnly: false);
        (RecordingSink first, _) = await OpenAsync(other);
        ConnectResponse session = first.Connected!.Value; // Not null: it is open.
        asked = asked with { Session = session.Session, Password = session.Password };

        world.CutOff(cutOff);
        (RecordingSink abandoned, ITransportConnection connection) = await OpenAsync(cutOff);
        connection.Dispose();
        Assert.Null(abandoned.Connected);
        await world.PassAsync(5_000);
        (RecordingSink good, _) = await OpenAsync(other);
        Assert.Equal(session.Session, good.Connected?.Session);
        world.Network.Heal();
        await world.PassAsync(5_000);

        Assert.Equal("follower", world.Replicas[cutOff].Ensemble.Mode);
        Assert.Null(good.Closed);
        await world.StopAllAsync();

        async Task<(RecordingSink Sink, ITransportConnection Connection)> OpenAsync(byte replica)
        {
            var sink = new RecordingSink();
            ITransportConnection opened = world.TransportOf(replica).Open(sink);
            opened.Connect(asked);
            await world.PassAsync(200);
            return (sink, opened);
        }
    });

    private static async Task<MemberWorld> StartThreeAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation) { Network = { Latency = static _ => TimeSpan.FromMilliseconds(5) } };
        await world.StartThreeAsync();
        return world;
    }
}
