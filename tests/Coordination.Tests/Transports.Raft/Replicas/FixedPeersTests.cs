using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A cluster with fixed peers, and its repair as the README of <c>samples/Server</c> describes it.</summary>
public sealed class FixedPeersTests
{
    [Fact]
    public Task A_lost_member_is_replaced_after_restarts_without_fixed_peers() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FixedPeers = true };
        await world.StartThreeAsync();
        await using (CoordinationClient before = await world.ConnectAsync("before", 1))
            await before.CreateAsync("/kept");
        await world.StopAsync(3, isLost: true);
        await Assert.ThrowsAsync<InvalidOperationException>(() => world.RemoveAsync(3, over: 1));

        world.FixedPeers = false;
        await RestartAsync(world, 1, 2);
        await world.RemoveAsync(3, over: 1);
        world.Start(3, 1, 2, 3);
        await world.AddAsync(3, over: 1);

        // The peers can be fixed again. Without the first member, a write needs the vote of the new one.
        world.FixedPeers = true;
        await RestartAsync(world, 1, 2, 3);
        await world.StopAsync(1);
        await using (CoordinationClient after = await world.ConnectAsync("after", 3))
            await after.CreateAsync("/kept/more");
        Assert.Equal([1, 2, 3], world.VotersOf(3));
        await world.StopAllAsync();
    });

    /// <summary>It gets only a snapshot from the time in which the cluster had two members.</summary>
    [Fact]
    public Task A_replacement_with_fixed_peers_can_restart_before_it_has_caught_up() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3, isLost: true);
        await world.RemoveAsync(3, over: 1);
        await world.WriteAsync(100);
        world.Network.Changes = static (to, message) =>
            to == 3 && message is PeerMessage.Core { Message: AppendRequest append }
                ? new PeerMessage.Core(append with { Entries = default })
                : message;
        world.FixedPeers = true;
        world.Start(3, 1, 2, 3);
        Task added = world.AddAsync(3);
        await world.PassAsync(3_000);
        Assert.Equal([1, 2], world.VotersOf(3));
        Assert.True(world.HasGotSnapshot(3));

        world.Network.Changes = static (_, message) => message;
        await RestartAsync(world, 3);
        await added;

        Assert.Equal([1, 2, 3], world.VotersOf(world.Leader));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_changed_number_of_a_peer_is_refused_and_nothing_is_lost() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FixedPeers = true };
        await world.StartThreeAsync();
        await using (CoordinationClient before = await world.ConnectAsync("before", 1))
            await before.CreateAsync("/kept");
        await world.StopAllAsync();

        StorageException refused = Assert.Throws<StorageException>(() => world.Start(1, 1, 2, 4));

        Assert.Equal(
            "disk: belongs to a cluster of the replicas 1, 2, 3, and the options name the replicas 1, 2, 4.",
            refused.Message);
        await world.StartThreeAsync();
        await using (CoordinationClient after = await world.ConnectAsync("after", 1))
            Assert.NotNull(await after.ExistsAsync("/kept"));
        await world.StopAllAsync();
    });

    private static async Task RestartAsync(MemberWorld world, params byte[] ids)
    {
        foreach (byte id in ids)
        {
            await world.StopAsync(id);
            world.Start(id, 1, 2, 3);
            while (world.Replicas[id].Ensemble.Mode is null)
                await world.PassAsync(100);
        }
    }
}
