using Coordination.Raft.Messages;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A client dials one replica, gives up, and is served by another one. The first dial is carried out later: from then
/// on the session belongs to a replica that never hears of its client, and the one that does has to find that out.
/// </summary>
public sealed class MovedSessionTests
{
    private static readonly int Seeds = TestScale.Cases(5, quick: 2);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public Task A_client_of_a_replica_that_is_cut_off_believes_no_session_that_has_ended() =>
        Simulation.SweepAsync(Seeds, simulation => MoveAsync(simulation, static (network, served) =>
        {
            for (byte id = 1; id <= 3; id++)
            {
                network.Cut(id, served);
                network.Cut(served, id);
            }
        }));

    [Fact]
    public Task A_client_of_a_replica_that_lags_behind_believes_no_session_that_has_ended() =>
        Simulation.SweepAsync(Seeds, simulation => MoveAsync(simulation, LetLag));

    /// <summary>It lives, and says so, but serves nobody: what its clients held is free in time all the same.</summary>
    [Fact]
    public Task The_sessions_of_a_replica_that_does_not_catch_up_end() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { SessionTimeout = Second };
        await world.StartThreeAsync();
        byte served = (byte)(world.Leader % 3 + 1);
        await using CoordinationClient client = await world.ConnectAsync("client", served);
        await using CoordinationClient witness = await world.ConnectAsync("witness", world.Leader);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);

        LetLag(world.Network, served);
        await witness.CreateAsync("/more");

        Assert.InRange(await TimeToEndAsync(simulation, world, witness), Second, 10 * Second);
        await StopAsync(world);
    });

    /// <summary>Its only client has died while it dialled, so no call finds the replica without a proof.</summary>
    [Fact]
    public Task A_session_that_has_moved_to_an_idle_replica_that_does_not_catch_up_ends() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte idle = (byte)(world.Leader % 3 + 1);
        await using CoordinationClient witness = await world.ConnectAsync("witness", world.Leader);
        await using BareConnection first = await ConnectAsync(simulation, world, world.Leader, default);
        await first.SendAsync(new CreateRequest("/mine", default, Acl.Open, CreateMode.Ephemeral));

        LetLag(world.Network, idle);
        using (ITransportConnection second = world.TransportOf(idle).Open(new RecordingSink()))
        {
            second.Connect(new ConnectRequest(first.Session.Session, first.Session.Password, 40_000, default, false));
            await world.PassAsync(200);
        }

        Assert.NotNull(first.Closed);
        Assert.InRange(await TimeToEndAsync(simulation, world, witness), 40 * Second, 70 * Second);
        await StopAsync(world);
    });

    [Fact]
    public Task The_sessions_of_a_dead_replica_end_however_long_a_tick_is() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { SessionTimeout = Second, Tick = 2 * Second };
        await world.StartThreeAsync();
        byte served = (byte)(world.Leader % 3 + 1);
        await using CoordinationClient witness = await world.ConnectAsync("witness", world.Leader);
        await using BareConnection client = await ConnectAsync(simulation, world, served, default);
        await client.SendAsync(new CreateRequest("/mine", default, Acl.Open, CreateMode.Ephemeral));

        await world.StopAsync(served);

        Assert.InRange(await TimeToEndAsync(simulation, world, witness), 60 * Second, 200 * Second);
        await StopAsync(world);
    });

    [Fact]
    public Task Who_does_not_know_the_password_of_a_session_moves_nobody() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await using BareConnection served = await ConnectAsync(simulation, world, 1, default);
        var ticket = new SessionTicket(served.Session.Session, default);

        await using BareConnection other = await ConnectAsync(simulation, world, 2, ticket);
        await world.PassAsync(1_000);

        Assert.NotNull(other.Closed);
        Assert.Null(served.Closed);
        await StopAsync(world);
    });

    [Fact]
    public Task A_replica_that_applies_late_keeps_its_clients() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            AppliesOn = new DiskQueue(simulation.TimeProvider, static () => 2 * Second),
        };
        await world.StartThreeAsync();
        BareConnection[] served =
            [.. await Task.WhenAll(Enumerable.Range(1, 3).Select(id =>
                ConnectAsync(simulation, world, (byte)id, default)))];

        for (int i = 0; i < 10; i++)
            await served[0].SendAsync(new CreateRequest($"/{i}", default, Acl.Open, CreateMode.Persistent));

        Assert.All(served, static connection => Assert.Null(connection.Closed));
        await StopAsync(world);
    });

    private static async Task<BareConnection> ConnectAsync(
        Simulation simulation, MemberWorld world, byte id, SessionTicket ticket)
    {
        var connection = new BareConnection(simulation.TimeProvider);
        await connection.ConnectAsync(world.TransportOf(id), ticket, 60 * Second, Zxid.None);
        return connection;
    }

    private static void LetLag(SimulatedNetwork network, byte served) => network.Loses = (to, message) =>
        to == served && message is PeerMessage.Core { Message: AppendRequest };

    private static async Task MoveAsync(Simulation simulation, Action<SimulatedNetwork, byte> disturb)
    {
        var world = new MemberWorld(simulation) { SessionTimeout = Second };
        await world.StartThreeAsync();
        byte served = (byte)(world.Leader % 3 + 1);
        byte other = (byte)(served % 3 + 1);
        await using CoordinationClient client = await world.ConnectAsync("client", served);
        await using CoordinationClient witness = await world.ConnectAsync("witness", other);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        await witness.SyncAsync("/");

        disturb(world.Network, served);
        await using (var abandoned = new BareConnection(simulation.TimeProvider))
            await abandoned.ConnectAsync(world.TransportOf(other), client.Session.Ticket, Second, Zxid.None);

        await TimeToEndAsync(simulation, world, witness);
        Assert.False(client.Session.IsValid);
        await StopAsync(world);
    }

    private static async Task<TimeSpan> TimeToEndAsync(
        Simulation simulation, MemberWorld world, CoordinationClient witness)
    {
        TimeSpan before = simulation.Elapsed;
        while (await witness.ExistsAsync("/mine") is not null && simulation.Elapsed - before < 1_000 * Second)
            await world.PassAsync(20);
        return simulation.Elapsed - before;
    }

    private static Task StopAsync(MemberWorld world)
    {
        world.Network.Loses = static (_, _) => false;
        world.Network.Heal();
        return world.StopAllAsync();
    }
}
