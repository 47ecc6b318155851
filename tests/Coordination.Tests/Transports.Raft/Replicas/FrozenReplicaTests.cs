using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica stands still. Clients call it directly, as a thread would that wakes before its core.</summary>
public sealed class FrozenReplicaTests
{
    private static readonly int Seeds = TestScale.Factor > 1 ? 20 : 5;

    // Long enough for an election to seem possible, and too short for one.
    private static readonly TimeSpan Sleep = TimeSpan.FromMilliseconds(420);

    [Fact]
    public Task A_leader_ends_no_session_that_another_replica_looks_after() =>
        Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation) { SessionTimeout = TimeSpan.FromSeconds(4) };
        await world.StartThreeProcessesAsync();
        (byte leader, byte other) = (world.Leader, NextTo(world.Leader));
        await using CoordinationClient client = await world.ConnectAsync("a", other);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);

        world.ProcessOf(leader).Pause(TimeSpan.FromSeconds(10));
        world.Network.Cut(other, leader);
        await world.PassAsync(10_500);
        world.Network.Heal();
        await world.PassAsync(5_000);

        Assert.NotNull(await client.ExistsAsync("/mine"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_leader_answers_no_read_from_its_old_term() => Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        await using CoordinationClient reader = await world.ConnectAsync("reader", world.Leader);
        await using CoordinationClient writer = await world.ConnectAsync("writer", NextTo(world.Leader));

        world.ProcessOf(world.Leader).Pause(TimeSpan.FromMilliseconds(900));
        await writer.CreateAsync("/new");

        Assert.NotNull(await reader.ExistsAsync("/new"));
        await world.StopAllAsync();
    });

    /// <summary>The two wake together, and the old leader must not confirm the old term to its follower.</summary>
    [Fact]
    public Task A_leader_releases_no_follower_that_slept_with_it() => Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte leader = world.Leader;
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner);
        await world.PassAsync(2_000);
        await using CoordinationClient reader = await world.ConnectAsync("reader", 4);
        await using CoordinationClient writer = await world.ConnectAsync("writer", NextTo(leader));
        foreach (byte voter in world.VotersOf(leader).Where(voter => voter != leader))
        {
            world.Network.Cut(voter, leader);
            world.Network.Cut(voter, 4);
        }

        world.ProcessOf(leader).Pause(TimeSpan.FromMilliseconds(800));
        world.ProcessOf(4).Pause(TimeSpan.FromMilliseconds(800));
        await writer.CreateAsync("/new");
        Task<Stat?> read = reader.ExistsAsync("/new").AsTask();
        await world.PassAsync(1_000);
        world.Network.Heal();

        Assert.NotNull(await read);
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(200, ErrorCode.Ok, 200, 400)]
    [InlineData(5_000, ErrorCode.ConnectionLoss, 400, 700)]
    public Task A_read_after_a_sleep_waits_for_a_new_proof_until_the_old_one_ends(
        int unprovenMs, ErrorCode expected, int leastMs, int mostMs) => Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte follower = NextTo(world.Leader);
        await using BareConnection connection = await ConnectBareAsync(simulation, world, follower);
        TimeSpan woken = simulation.Elapsed + Sleep;
        world.Network.Loses = (to, message) => to == follower && message is PeerMessage.Pong
            && simulation.Elapsed < woken + TimeSpan.FromMilliseconds(unprovenMs);

        world.ProcessOf(follower).Pause(Sleep);
        await world.PassAsync((int)Sleep.TotalMilliseconds);
        ErrorCode code = (await connection.SendAsync(new ExistsRequest("/"))).Code;

        Assert.Equal(expected, code);
        Assert.InRange((simulation.Elapsed - woken).TotalMilliseconds, leastMs, mostMs);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_sleep_without_an_election_makes_no_read_wait_for_the_applier() =>
        Simulation.SweepAsync(Seeds, async simulation =>
    {
        TimeSpan lag = TimeSpan.Zero;
        var world = new MemberWorld(simulation) { AppliesOn = new DiskQueue(simulation.TimeProvider, () => lag) };
        await world.StartThreeProcessesAsync();
        byte follower = NextTo(world.Leader);
        await using BareConnection connection = await ConnectBareAsync(simulation, world, follower);
        await using CoordinationClient writer = await world.ConnectAsync("writer", world.Leader);
        lag = TimeSpan.FromSeconds(2);
        await world.PassAsync(100);
        Task write = writer.CreateAsync("/new").AsTask();
        TimeSpan woken = simulation.Elapsed + Sleep;

        world.ProcessOf(follower).Pause(Sleep);
        await world.PassAsync((int)Sleep.TotalMilliseconds);
        ErrorCode code = (await connection.SendAsync(new ExistsRequest("/"))).Code;

        Assert.Equal(ErrorCode.Ok, code);
        Assert.InRange((simulation.Elapsed - woken).TotalMilliseconds, 0, 200);
        lag = TimeSpan.Zero;
        await write;
        await world.StopAllAsync();
    });

    /// <summary>The leader's answer waits in the socket, and is the first thing that the follower reads.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public Task A_replica_that_has_outslept_its_proof_answers_no_earlier_request(bool isSync) =>
        Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte follower = NextTo(world.Leader);
        await using BareConnection connection = await ConnectBareAsync(simulation, world, follower);
        world.Network.Sent = (from, _, message) =>
        {
            if (from == follower && message is PeerMessage.Commands or PeerMessage.Core { Message: ReadRequest })
                world.ProcessOf(follower).Pause(TimeSpan.FromSeconds(5));
        };

        Answer<Response> answer = isSync
            ? await connection.SendAsync(new SyncRequest("/"))
            : await connection.SendAsync(new SetDataRequest("/", default, -1));

        Assert.Equal(ErrorCode.ConnectionLoss, answer.Code);
        await world.StopAllAsync();
    });

    /// <summary>The new leader proves the replica, but its applier does not reach the new term.</summary>
    [Fact]
    public Task Requests_are_held_for_two_election_time_outs_at_most() =>
        Simulation.SweepAsync(Seeds, async simulation =>
    {
        TimeSpan lag = TimeSpan.Zero;
        var world = new MemberWorld(simulation) { AppliesOn = new DiskQueue(simulation.TimeProvider, () => lag) };
        await world.StartThreeProcessesAsync();
        (byte leader, byte follower) = (world.Leader, NextTo(world.Leader));
        await using BareConnection connection = await ConnectBareAsync(simulation, world, follower);
        lag = TimeSpan.FromSeconds(5);
        await world.PassAsync(100);
        TimeSpan woken = simulation.Elapsed + Sleep;

        world.ProcessOf(follower).Pause(Sleep);
        await world.PassAsync((int)Sleep.TotalMilliseconds - 10);
        Task stopped = world.StopAsync(leader);
        await world.PassAsync(10);
        ErrorCode code = (await connection.SendAsync(new ExistsRequest("/"))).Code;

        Assert.Equal(ErrorCode.ConnectionLoss, code);
        Assert.InRange((simulation.Elapsed - woken).TotalMilliseconds, 1_000, 1_200);
        lag = TimeSpan.Zero;
        await stopped;
        await world.StopAllAsync();
    });

    private static byte NextTo(byte member) => (byte)((member % 3) + 1);

    private static async Task<BareConnection> ConnectBareAsync(Simulation simulation, MemberWorld world, byte member)
    {
        var connection = new BareConnection(simulation.TimeProvider);
        await connection.ConnectAsync(world.TransportOf(member), default, world.SessionTimeout, Zxid.None);
        return connection;
    }
}
