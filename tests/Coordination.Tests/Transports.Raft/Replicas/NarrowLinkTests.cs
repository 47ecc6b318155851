using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// Heartbeats and pings wait behind entries and commands. The README says how much a link must carry in a tick.
/// </summary>
public sealed class NarrowLinkTests
{
    private const int BytesPerTick = 500_000;

    [Theory]
    [InlineData(50, 6, 0)]
    [InlineData(50, 0, 6)]
    [InlineData(50, 6, 6)]
    [InlineData(250, 3, 3)]
    public Task A_burst_of_large_writes_costs_no_leader_and_no_connection(int tickMs, int atLeader, int atFollower) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            Tick = TimeSpan.FromMilliseconds(tickMs),
            SessionTimeout = TimeSpan.FromSeconds(40),
        };
        await world.StartThreeAsync();
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));
        await world.StopAsync((byte)((follower % 3) + 1));
        List<CoordinationClient> clients = [];
        for (int i = 0; i < atLeader + atFollower; i++)
            clients.Add(await world.ConnectAsync($"{i}", i < atLeader ? leader : follower));
        await clients[0].CreateAsync("/a");
        world.Network.BytesPerSecond = BytesPerTick * 1_000.0 / tickMs;
        byte[] data = new byte[1_000_000];

        Task writes = Task.WhenAll(
            clients.SelectMany(client => Enumerable.Range(0, 3).Select(_ => client.SetAsync("/a", data).AsTask())));

        while (!writes.IsCompleted)
        {
            await world.PassAsync(5);
            Assert.Equal("leader", world.Replicas[leader].Ensemble.Mode);
            Assert.Equal("follower", world.Replicas[follower].Ensemble.Mode);
        }

        await writes;
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    });

    /// <summary>The links need 15 s for the burst, and the time-out of the sessions is 10 s.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public Task A_long_burst_at_the_leader_costs_no_session(bool isBystanderAtLeader) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));
        CoordinationClient bystander = await world.ConnectAsync("bystander", isBystanderAtLeader ? leader : follower);
        List<CoordinationClient> clients = [];
        for (int i = 0; i < 50; i++)
            clients.Add(await world.ConnectAsync($"{i}", leader));
        ICoordinationSession[] sessions = [bystander.Session, .. clients.Select(static client => client.Session)];
        world.Network.BytesPerSecond = BytesPerTick / world.Tick.TotalSeconds;
        byte[] data = new byte[1_000_000];

        Task burst = Task.WhenAll(
            clients.SelectMany(client => Enumerable.Range(0, 3).Select(_ => client.SetAsync("/", data).AsTask())));
        await world.PassAsync(100);
        Task small = bystander.CreateAsync("/small").AsTask();
        await world.PassAsync(1_000);
        Assert.True(small.IsCompletedSuccessfully);
        await burst;

        Assert.All(sessions, static session => Assert.True(session.IsValid));
        await bystander.SyncAsync("/");
        Assert.Equal(150, (await bystander.GetAsync("/")).Stat.Version);
        foreach (CoordinationClient client in clients.Append(bystander))
            await client.DisposeAsync();
        await world.StopAllAsync();
    });

    /// <summary>Each client gets an answer every 2.8 s, but its heartbeat waits behind its last write.</summary>
    [Fact]
    public Task Remote_writers_that_take_turns_keep_their_sessions() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        var remote = new SlowLink(world.TransportOf(world.Leader), simulation.TimeProvider, bytesPerSecond: 1e7);
        var options =
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random };
        List<CoordinationClient> clients = [];
        for (int i = 0; i < 28; i++)
            clients.Add(await CoordinationClient.ConnectAsync(remote, options));
        ICoordinationSession[] sessions = [.. clients.Select(static client => client.Session)];
        world.Network.BytesPerSecond = BytesPerTick / world.Tick.TotalSeconds;
        byte[] data = new byte[1_000_000];

        Stat[] written = await Task.WhenAll(
            clients.SelectMany(client => Enumerable.Range(0, 4).Select(_ => client.SetAsync("/", data).AsTask())));

        Assert.Equal(Enumerable.Range(1, written.Length), written.Select(static stat => stat.Version).Order());
        Assert.All(sessions, static session => Assert.True(session.IsValid));
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task Writes_that_were_overtaken_on_a_follower_are_not_taken_for_repeated_ones() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte follower = (byte)((world.Leader % 3) + 1);
        await using BareConnection large = await world.ConnectBareAsync(follower);
        await using BareConnection small = await world.ConnectBareAsync(follower);
        var write = new SetDataRequest(ZPath.Root, new byte[1_000_000], -1);

        // The small ones fill a message to the leader, so the next message begins with an overtaken one.
        Answer<Response>[] answers = await Task.WhenAll(
        [
            .. Enumerable.Repeat(write, 7).Select(large.SendAsync),
            .. Enumerable.Repeat(write with { Data = new byte[16_000] }, 5).Select(small.SendAsync),
        ]);

        Assert.Equal(
            [1, 2, 3, 4, 5, 11, 12, 6, 7, 8, 9, 10],
            answers.Select(static one => (one.Body as SetDataResponse)?.Stat.Version));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_client_returns_to_a_replica_that_has_no_room_for_writes() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        await using BareConnection writer = await world.ConnectBareAsync(leader);
        await using BareConnection other = await world.ConnectBareAsync(leader);
        CoordinationClient leaving = await world.ConnectAsync("leaving", leader);
        SessionTicket ticket = leaving.Session.Ticket;
        await leaving.DetachAsync();
        world.Network.BytesPerSecond = BytesPerTick / world.Tick.TotalSeconds;
        var write = new SetDataRequest(ZPath.Root, new byte[1_000_000], -1);
        for (long bytes = 0; bytes < ReplicaLog.DefaultBytes; bytes += write.Data.Length)
            _ = writer.SendAsync(write);
        Assert.Equal(ErrorCode.ThrottledOp, (await other.SendAsync(write)).Code);

        await using var returning = new BareConnection(simulation.TimeProvider);
        await returning.ConnectAsync(world.TransportOf(leader), ticket, world.SessionTimeout, Zxid.None);

        Assert.Equal(ticket.Id, returning.Session.Session);
        await world.StopAllAsync();
    });
}
