using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The sessions of a dead replica end although the leader is interrupted. Their time-out is 40 s.</summary>
public sealed class DeadReplicaTests
{
    [Fact]
    public Task Repeated_elections_do_not_keep_its_session() => Simulation.SweepAsync(5, async simulation =>
    {
        (MemberWorld world, byte dead) = await StartAsync(simulation);
        await world.StopAsync(dead);

        var sessions = new List<int>();
        for (int term = 0; term < 7; term++)
        {
            await world.PassAsync(13_000);
            sessions.Add(SessionCount(world));
            await LoseMajorityAsync(world, 20_000);
        }

        // Each leader counts only its own terms. One of the two has led four times at the end.
        Assert.Equal((1, 0), (sessions[2], sessions[^1]));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Repeated_pauses_of_the_leader_do_not_keep_its_session() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte dead) = await StartAsync(simulation);
        await world.StopAsync(dead);
        byte leader = world.Leader;
        await using CoordinationClient writer = await world.ConnectAsync("writer", leader);
        world.Applying = id => simulation.TimeProvider.Work(TimeSpan.FromSeconds(id == leader ? 2 : 0));

        var sessions = new List<int>();
        for (int pause = 0; pause < 5; pause++)
        {
            await writer.SetAsync(ZPath.Root, "a"u8.ToArray());
            await world.PassAsync(10_000);
            sessions.Add(SessionCount(world));
        }

        Assert.Equal([2, 2, 2, 2, 1], sessions);
        await writer.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_end_of_its_session_is_proposed_once_although_the_commit_is_late() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte dead) = await StartAsync(simulation);
        await world.StopAsync(dead);
        byte leader = world.Leader;
        await world.PassAsync(41_000);
        int commands = 0;
        world.Applying = id => commands += id == leader ? 1 : 0;

        world.Network.Loses = static (_, message) => message is PeerMessage.Core { Message: AppendRequest };
        await world.PassAsync(6_000);
        world.Network.Loses = static (_, _) => false;
        await world.PassAsync(5_000);

        Assert.Equal((1, 0), (commands, SessionCount(world)));
        Assert.Contains(
            $"as its replica {dead} has served no client",
            Assert.Single(world.LogOf(leader).Lines, line => line.Id == EventIds.SessionOfSilentReplica).Text,
            StringComparison.Ordinal);
        await world.StopAllAsync();
    });

    /// <summary>Another leader may have confirmed the replica between two of these terms.</summary>
    [Fact]
    public Task Short_terms_do_not_add_up() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte dead) = await StartAsync(simulation);
        await world.StopAsync(dead);

        for (int term = 0; term < 40; term++)
        {
            await LoseMajorityAsync(world, 2_000);
            await world.PassAsync(3_900);
        }

        Assert.Equal(1, SessionCount(world));
        await world.StopAllAsync();
    });

    /// <summary>Its first leader never hears it again, and learns of its client by the log or by a snapshot.</summary>
    [Theory, InlineData(0), InlineData(150)]
    public Task Its_earlier_silence_does_not_count_after_it_has_served_a_client(int writes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte dead) = await StartAsync(simulation);
        byte first = world.Leader;
        await world.StopAsync(dead);
        await world.PassAsync(50_000);
        world.Start(dead, 1, 2, 3);
        world.CutOff(first);
        await world.PassAsync(5_000);
        await (await world.ConnectBareAsync(dead)).DisposeAsync();
        await world.WriteAsync(writes);
        await world.StopAsync(dead);
        do
        {
            world.CutOff(first);
            await world.PassAsync(2_000);
            world.Network.Heal();
            await world.PassAsync(3_000);
        }
        while (world.Leader != first);

        await world.PassAsync(35_000);
        Assert.Equal(writes > 0, world.HasGotSnapshot(first));
        Assert.Equal(1, SessionCount(world));
        await world.StopAllAsync();
    });

    private static int SessionCount(MemberWorld world) => world.Replicas[world.Leader].Ensemble.SessionCount;

    /// <summary>Starts a cluster in which a follower has a session without a client.</summary>
    private static async Task<(MemberWorld World, byte Follower)> StartAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte follower = (byte)(world.Leader % 3 + 1);
        await (await world.ConnectBareAsync(follower)).DisposeAsync();
        return (world, follower);
    }

    private static async Task LoseMajorityAsync(MemberWorld world, int milliseconds)
    {
        world.CutOff(world.Leader);
        await world.PassAsync(milliseconds);
        world.Network.Heal();
    }
}
