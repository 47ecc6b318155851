using Coordination.Raft.Members;
using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Members disagree about a change.</summary>
public sealed class ContraryChangeTests
{
    [Fact]
    public Task Two_calls_that_want_different_roles_for_one_member_both_end() =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(200) };
        await world.StartThreeAsync();
        byte[] followers = [.. world.Replicas.Keys.Except([world.Leader])];
        foreach (byte id in followers)
        {
            await world.StopAsync(id);
            await world.PassAsync(simulation.Random.Next(200)); // So all have their ticks at different moments.
            world.Start(id, 1, 2, 3);
        }

        world.Start(4, 1, 2, 3, 4);

        Task both = Task.WhenAll(
            world.AddAsync(4, over: followers[0]), world.AddAsync(4, MemberRoles.Learner, over: followers[1]));
        await world.PassAsync(20_000);

        Assert.True(both.IsCompletedSuccessfully);
        await world.StopAllAsync();
    });

    [Theory, InlineData(false), InlineData(true)]
    public Task A_call_that_waits_for_a_member_fails_if_that_is_removed(bool wasObserver) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Network.Cut(world.Leader, 4);
        world.Start(4, 1, 2, 3, 4);
        if (wasObserver)
            await world.AddAsync(4, MemberRoles.Learner, over: 1);
        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(5_000);
        Assert.True(world.Replicas[1].Members?.HasJoining);
        await world.StopAsync(4, isLost: true);

        await world.RemoveAsync(4, over: 2);
        world.Network.Heal();
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(10_000);

        Assert.Equal(3, world.Replicas[1].Members?.Members.Length);
        InvalidOperationException error = await Assert.ThrowsAsync<InvalidOperationException>(() => adding);
        Assert.StartsWith("Replica 4 was removed while this call waited", error.Message);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_leader_with_fixed_peers_removes_nobody_for_another_member() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FixedPeers = true };
        await world.StartThreeAsync();
        byte[] followers = [.. world.Replicas.Keys.Except([world.Leader])];
        await world.StopAsync(followers[0]);
        world.FixedPeers = false;
        world.Start(followers[0], 1, 2, 3);

        Task removal = world.RemoveAsync(followers[1], over: followers[0]);
        await world.PassAsync(6_000);

        Assert.Equal([1, 2, 3], world.VotersOf(world.Leader));
        await world.StopAsync(followers[0]);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => removal);
        await world.StopAllAsync();
    });
}
