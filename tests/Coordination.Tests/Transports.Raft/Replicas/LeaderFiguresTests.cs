using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>What <c>mntr</c> says of a leader's followers, by the names that alerts look for.</summary>
public sealed class LeaderFiguresTests
{
    [Fact]
    public Task A_leader_and_nobody_else_counts_those_that_follow_it() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await using CoordinationClient client = await world.ConnectAsync("a", 1, 2, 3);
        await client.CreateAsync("/a");
        await world.PassAsync(1_000);
        byte leader = world.Replicas.Keys.Single(id => world.Replicas[id].Ensemble.Mode == "leader");
        byte[] followers = [.. world.Replicas.Keys.Where(id => id != leader)];

        Assert.Equal(["learners 2", "synced_followers 2", "synced_observers 0"], FollowersOf(world, leader));
        Assert.All(followers, id => Assert.Empty(FollowersOf(world, id)));

        await world.StopAsync(followers[0]);
        await world.PassAsync(5_000);
        Assert.Equal(["learners 1", "synced_followers 1", "synced_observers 0"], FollowersOf(world, leader));
        await world.StopAllAsync();
    });

    /// <summary>A follower whose disk hangs still answers heartbeats.</summary>
    [Fact]
    public Task A_follower_that_stores_nothing_is_not_synced() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        (byte leader, byte stuck) = (world.Leader, (byte)((world.Leader % 3) + 1));
        world.Network.Loses = (to, message) => to == stuck && message is PeerMessage.Core { Message: AppendRequest };

        await world.WriteAsync(1);
        await world.PassAsync(2_100);
        Assert.Equal(["learners 2", "synced_followers 1", "synced_observers 0"], FollowersOf(world, leader));

        world.Network.Loses = static (_, _) => false;
        await world.PassAsync(500);
        Assert.Equal(["learners 2", "synced_followers 2", "synced_observers 0"], FollowersOf(world, leader));
        await world.StopAllAsync();
    });

    [Fact]
    public Task None_is_synced_if_none_stores_anything() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        byte leader = world.Leader;
        world.Network.Loses = static (_, message) => message is PeerMessage.Core { Message: AppendRequest };

        Task written = world.WriteAsync(1);
        await world.PassAsync(2_200);

        Assert.Equal(["learners 2", "synced_followers 0", "synced_observers 0"], FollowersOf(world, leader));
        world.Network.Loses = static (_, _) => false;
        await written;
        await world.StopAllAsync();
    });

    private static IEnumerable<string> FollowersOf(MemberWorld world, byte id) =>
        from figure in world.Replicas[id].Ensemble.ReplicaFigures()
        where figure.Key is "learners" or "synced_followers" or "synced_observers"
        select $"{figure.Key} {figure.Value}";
}
