using Coordination.Raft.Members;
using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A member has failed a moment ago, and the leader has not counted its quorum since.</summary>
public sealed class JustLostMemberTests
{
    [Theory, InlineData(false), InlineData(true)]
    public Task A_removal_does_not_count_on_it(bool isSilent) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await using CoordinationClient client = await world.ConnectAsync("a", world.Leader);
        await world.PassAsync(simulation.Random.Next(100, 600));
        byte leader = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Except([leader])];

        world.CutOff(others[0]);
        if (!isSilent)
            await world.StopAsync(others[0]);
        Task removal = world.RemoveAsync(others[1], over: leader);
        await world.PassAsync(5_000);

        await client.CreateAsync("/a");
        Assert.False(removal.IsCompleted);
        world.Network.Heal();
        if (!isSilent)
            world.Start(others[0], 1, 2, 3);
        await removal;
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_gets_no_vote() => Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        world.Start(2, 1, 2);
        await world.AddAsync(2, MemberRoles.Learner, over: 1);
        await world.PassAsync(simulation.Random.Next(1_000, 1_500));

        world.CutOff(2);
        Task adding = world.AddAsync(2, over: 1);
        await world.PassAsync(5_000);

        Assert.Equal("leader", world.Replicas[1].Ensemble.Mode);
        world.Network.Heal();
        await adding;
        await world.StopAllAsync();
    });

    [Theory, InlineData(false), InlineData(true)]
    public Task The_leader_hands_over_to_another_one(bool wasChosen) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(simulation.Random.Next(100, 600));
        byte leader = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Except([leader])];

        world.CutOff(others[0]);
        Task? handingOver = wasChosen ? world.Replicas[leader].HandOverAsync().AsTask() : null;
        await world.PassAsync(1);
        await world.StopAsync(others[0]);
        handingOver ??= world.Replicas[leader].HandOverAsync().AsTask();
        await world.PassAsync(200);

        Assert.Equal(others[1], world.Leader);
        await handingOver;
        await world.StopAllAsync();
    });
}
