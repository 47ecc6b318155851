using Coordination.Testing;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Connections that fail in one direction, and perhaps without any error.</summary>
public sealed class SilentLinksTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_connection_that_swallows_messages_is_replaced(bool isOfLeader) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));

        world.Network.Swallow(isOfLeader ? leader : follower, isOfLeader ? follower : leader);
        await world.PassAsync(20_000);
        Assert.Null(world.Replicas[follower].Ensemble.Mode);
        await world.PassAsync(15_000);

        Assert.Equal("follower", world.Replicas[follower].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Followers_elect_a_leader_although_their_connection_swallows_messages() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(2_000);
        byte leader = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Where(id => id != leader)];

        world.Network.Swallow(others[0], others[1]);
        await world.StopAsync(leader);
        await world.PassAsync(35_000);

        Assert.Contains(world.Leader, others);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_new_replica_is_added_although_its_connections_swallow_messages() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(500);
        for (byte other = 1; other <= 3; other++)
            world.Network.Swallow(4, other);
        await world.PassAsync(5_000);

        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(35_000);

        Assert.True(adding.IsCompletedSuccessfully);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_removed_replica_learns_it_although_the_connections_to_it_swallow_messages() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(2_000);
        (byte leader, byte removed) = (world.Leader, (byte)((world.Leader % 3) + 1));
        foreach (byte other in world.Replicas.Keys)
            world.Network.Swallow(other, removed);

        await world.RemoveAsync(removed, over: leader);
        await world.PassAsync(35_000);

        Assert.True(world.Replicas[removed].Failed.IsCancellationRequested);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_leader_that_is_lost_and_found_again_and_again_does_not_flood_the_log() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));

        for (int i = 0; i < 100; i++)
        {
            world.Network.Break(follower, leader);
            await world.PassAsync(200);
        }

        Assert.Equal(3, world.LogOf(follower).Lines.Count(line => line.Id == EventIds.LeaderLost));
        await world.PassAsync(10_000);
        await world.StopAsync(leader);
        await world.PassAsync(100);
        Assert.Equal(4, world.LogOf(follower).Lines.Count(line => line.Id == EventIds.LeaderLost));
        await world.StopAllAsync();
    });
}
