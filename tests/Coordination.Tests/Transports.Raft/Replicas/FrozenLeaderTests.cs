using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A leader stands still. Its clients call it directly, as a thread would that wakes before its core.</summary>
public sealed class FrozenLeaderTests
{
    private static readonly int Seeds = TestScale.Factor > 1 ? 20 : 5;

    [Fact]
    public Task It_ends_no_session_that_another_replica_looks_after() => Simulation.SweepAsync(Seeds, async simulation =>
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
    public Task It_answers_no_read_from_its_old_term() => Simulation.SweepAsync(Seeds, async simulation =>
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

    [Fact]
    public Task A_read_waits_out_a_short_pause_on_its_connection() => Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte leader = world.Leader;
        await using BareConnection connection = await ConnectBareAsync(simulation, world, leader);

        world.ProcessOf(leader).Pause(TimeSpan.FromMilliseconds(450));
        await world.PassAsync(440);
        TimeSpan asked = simulation.Elapsed;
        ErrorCode code = (await connection.SendAsync(new ExistsRequest("/"))).Code;

        Assert.Equal(ErrorCode.Ok, code);
        Assert.InRange((simulation.Elapsed - asked).TotalMilliseconds, 10, 400);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_held_read_ends_with_the_proof() => Simulation.SweepAsync(Seeds, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte follower = NextTo(world.Leader);
        await using BareConnection connection = await ConnectBareAsync(simulation, world, follower);
        world.Network.Loses = (_, message) => message is PeerMessage.Pong;

        world.ProcessOf(follower).Pause(TimeSpan.FromMilliseconds(450));
        await world.PassAsync(440);
        TimeSpan asked = simulation.Elapsed;
        ErrorCode code = (await connection.SendAsync(new ExistsRequest("/"))).Code;

        Assert.Equal(ErrorCode.ConnectionLoss, code);
        Assert.InRange((simulation.Elapsed - asked).TotalMilliseconds, 10, 700);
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
