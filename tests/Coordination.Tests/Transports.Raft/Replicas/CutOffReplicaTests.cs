using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A replica that was not confirmed for two election time-outs closes its connections. Third-party clients rely on it:
/// they would wait for most of their session time-out.
/// </summary>
public sealed class CutOffReplicaTests
{
    // Two election time-outs, and a few ticks.
    private const int PatienceMs = 1_200;

    [Theory, InlineData(true), InlineData(false)]
    public Task It_closes_the_connection_of_an_idle_client(bool leads) => Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte served = leads ? world.Leader : (byte)(world.Leader % 3 + 1);
        await using BareConnection idle = await world.ConnectBareAsync(served);

        world.CutOff(served);
        await world.PassAsync(PatienceMs);

        Assert.Equal(CloseReason.Disconnected, idle.Closed);
        await world.StopAllAsync();
    });

    [Fact]
    public Task An_answer_from_before_a_start_of_its_machine_confirms_nothing() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        (byte leader, byte served) = (world.Leader, (byte)(world.Leader % 3 + 1));
        long day = 86_400 * simulation.TimeProvider.TimestampFrequency;

        world.Network.Changes = (to, message) =>
            to == served && message is PeerMessage.Pong pong ? pong with { SentAt = pong.SentAt + day } : message;
        await world.PassAsync(100);
        world.Network.Cut(served, leader);
        await world.PassAsync(5_000);

        Assert.Null(world.Replicas[served].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Theory, InlineData("send"), InlineData("execute"), InlineData("prove"), InlineData("connect")]
    public Task The_call_that_finds_it_unconfirmed_closes_all_connections(string call) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);
        await using BareConnection idle = await world.ConnectBareAsync(served);
        var sink = new BareConnection(simulation.TimeProvider);
        using ITransportConnection calling = world.TransportOf(served).Open(sink);
        var connect = new ConnectRequest(SessionId.None, default, 40_000, Zxid.None, AcceptsReadOnly: false);
        if (call != "connect")
            calling.Connect(connect);
        await world.PassAsync(100);
        world.Network.Cut(served, leader); // It still hears its leader, so no tick suspends it.
        await world.PassAsync(PatienceMs);

        var header = new RequestHeader(1, AckedXid: 0);
        var exists = new ExistsRequest(ZPath.Root, Watch: false);
        if (call == "connect")
            calling.Connect(connect);
        else if (call == "prove")
            Assert.False(calling.TryProveAlive());
        else if (call == "execute")
            Assert.False(calling.TryExecute(header, exists, out Answer<ExistsResponse> _));
        if (call is "send" or "execute")
            calling.Send(header, exists);
        await world.PassAsync(1);

        Assert.Equal((CloseReason.Disconnected, CloseReason.Disconnected), (sink.Closed, idle.Closed));
        await world.StopAllAsync();
    });

    /// <summary>No call has found it unconfirmed meanwhile, and it has not applied the end of the session.</summary>
    [Fact]
    public Task When_it_is_confirmed_again_it_proves_no_session_that_has_ended() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);

        // So its own replica does not end the session, as after a pause of the process.
        using ITransportConnection idle = world.TransportOf(served).Open(new RecordingSink { HasUnread = true });
        idle.Connect(new ConnectRequest(SessionId.None, default, 4_000, Zxid.None, AcceptsReadOnly: false));
        await world.PassAsync(100);
        Assert.True(idle.TryProveAlive());
        world.Network.Cut(served, leader);
        world.Applying = id => simulation.TimeProvider.Work(TimeSpan.FromSeconds(id == served ? 5 : 0));
        while (world.Replicas[leader].Ensemble.SessionCount > 0)
            await world.PassAsync(100);

        world.Network.Heal();
        await world.PassAsync(500);

        Assert.False(idle.TryProveAlive());
        await world.StopAllAsync();
    });

    /// <summary>For a moment the new quorum has only the old answer of the member that is down.</summary>
    [Fact]
    public Task A_leader_stays_confirmed_when_a_voter_is_added_while_another_is_down() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        await world.PassAsync(1_000);
        await world.StopAsync((byte)(leader % 3 + 1));
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(5_000);
        using ITransportConnection calling = world.TransportOf(leader).Open(new RecordingSink());
        calling.Connect(new ConnectRequest(SessionId.None, default, 40_000, Zxid.None, AcceptsReadOnly: false));
        await world.PassAsync(100);

        await world.AddAsync(4, over: leader);
        await world.PassAsync(200);

        Assert.True(calling.TryProveAlive());
        Assert.Contains((byte)4, world.VotersOf(leader));
        await world.StopAllAsync();
    });

    /// <summary>It serves again, and opens a session before its leader has heard that it does.</summary>
    [Fact]
    public Task Its_earlier_silence_does_not_end_a_new_session() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);
        world.Network.Loses = (to, message) => to == leader && message is PeerMessage.Ping { Serves: true };
        await using CoordinationClient witness = await world.ConnectAsync("witness", leader);
        await world.PassAsync(50_000);
        await using BareConnection refused = await world.ConnectBareAsync(served);
        await world.PassAsync(200);

        await using BareConnection client = await world.ConnectBareAsync(served);
        await client.SendAsync(new CreateRequest("/mine", default, Acl.Open, CreateMode.Ephemeral));
        await world.PassAsync(2_000);

        Assert.NotNull(refused.Closed);
        Assert.NotNull(await witness.ExistsAsync("/mine"));
        await witness.DisposeAsync();
        await world.StopAllAsync();
    });

    [Theory, InlineData(0), InlineData(150)]
    public Task Repeated_outages_do_not_keep_the_session_of_a_dead_client(int writes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);
        await (await world.ConnectBareAsync(served)).DisposeAsync();

        // It serves for about 11 s of each round, and the time-out is 40 s.
        var sessions = new List<int>();
        for (int round = 0; round < 4; round++)
        {
            await InterruptAsync(world, served, writes);
            await world.PassAsync(10_000);
            sessions.Add(world.Replicas[leader].Ensemble.SessionCount);
        }

        Assert.Equal([1, 1, 1, 0], sessions);
        Assert.Equal(writes > 0, world.HasGotSnapshot(served));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Repeated_restarts_do_not_keep_the_session_of_a_dead_client() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);
        await (await world.ConnectBareAsync(served)).DisposeAsync();
        await using CoordinationClient living = await world.ConnectAsync("living", served);
        SessionId kept = living.Session.Id;

        // The time-out of 40 s begins for the last time at the second start, after 12 s.
        var sessions = new List<int>();
        for (int round = 0; round < 6; round++)
        {
            await world.StopAsync(served);
            await world.PassAsync(1_000);
            world.Start(served, 1, 2, 3);
            await world.PassAsync(9_000);
            sessions.Add(world.Replicas[leader].Ensemble.SessionCount);
        }

        Assert.Equal([2, 2, 2, 2, 2, 1], sessions);
        Assert.Equal(kept, living.Session.Id);
        await world.StopAllAsync();
    });

    /// <summary>The majority needs the member, so each of its restarts begins a term.</summary>
    [Fact]
    public Task Repeated_restarts_beside_a_dead_member_do_not_keep_the_session_of_a_dead_client() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte staying = world.Leader;
        byte served = (byte)(staying % 3 + 1);
        await world.StopAsync((byte)(served % 3 + 1));
        await (await world.ConnectBareAsync(served)).DisposeAsync();

        for (int round = 0; round < 10; round++)
        {
            await world.StopAsync(served);
            await world.PassAsync(2_000);
            world.Start(served, 1, 2, 3);
            await world.PassAsync(9_000);
        }

        Assert.Equal(0, world.Replicas[staying].Ensemble.SessionCount);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_restart_under_an_earlier_leader_is_not_counted_later() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte next = (byte)(world.Leader % 3 + 1);
        byte served = (byte)(next % 3 + 1);
        await world.PassAsync(2_000);
        await RestartAsync();
        await using BareConnection client = await world.ConnectBareAsync(served);
        await world.PassAsync(1_000);
        await world.Replicas[world.Leader].HandOverAsync();
        await world.PassAsync(1_000);
        Assert.Equal(next, world.Leader);

        await RestartAsync();

        Assert.DoesNotContain(world.LogOf(next).Lines, static line => line.Id == EventIds.SessionsStranded);
        await world.StopAllAsync();

        async Task RestartAsync()
        {
            await world.StopAsync(served);
            world.Start(served, 1, 2, 3);
            await world.PassAsync(3_000);
        }
    });

    [Fact]
    public Task A_leader_that_has_stepped_down_says_so_at_once() => Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        int lines = world.LogOf(leader).Lines.Count;

        world.CutOff(leader);
        while (!world.LogOf(leader).Lines.Skip(lines).Any(static line => line.Id == EventIds.LeaderLost))
            await world.PassAsync(1);

        Assert.NotEqual("leader", world.Replicas[leader].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_time_out_counts_from_a_late_answer() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        await using BareConnection client = await world.ConnectBareAsync(leader);

        world.Network.Latency = static _ => TimeSpan.FromMilliseconds(300);
        await client.SendAsync(new SyncRequest(ZPath.Root));
        world.Network.Latency = static _ => TimeSpan.FromMilliseconds(1);
        await world.PassAsync(39_990);
        int before = world.Replicas[leader].Ensemble.SessionCount;
        await world.PassAsync(500);

        Assert.Equal((1, 0), (before, world.Replicas[leader].Ensemble.SessionCount));
        await world.StopAllAsync();
    });

    [Theory, InlineData(0), InlineData(150)]
    public Task A_client_that_it_has_disconnected_has_a_whole_time_out_to_come_back(int writes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte served = (byte)(leader % 3 + 1);
        await using BareConnection idle = await world.ConnectBareAsync(served);
        await world.PassAsync(30_000);

        await InterruptAsync(world, served, writes);
        await world.PassAsync(39_000);

        Assert.Equal(writes > 0, world.HasGotSnapshot(served));
        Assert.Equal(1, world.Replicas[leader].Ensemble.SessionCount);
        await world.StopAllAsync();
    });

    /// <summary>Cuts a follower off for 5 s, in which it misses a number of writes.</summary>
    private static async Task InterruptAsync(MemberWorld world, byte follower, int writes)
    {
        world.CutOff(follower);
        Task outage = world.PassAsync(5_000);
        await world.WriteAsync(writes);
        await outage;
        world.Network.Heal();
    }
}
