using Coordination.Testing;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class ClockTests
{
    /// <summary>The leader's clock ends a time to live. A slow clock would end it early, and a fast one late.</summary>
    [Theory, InlineData(-5), InlineData(5)]
    public Task A_write_through_a_follower_has_the_time_of_the_leader(int minutes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        TimeProvider leaders = world.ProcessOf(world.Leader).TimeProvider;
        byte follower = (byte)((world.Leader % 3) + 1);
        world.ProcessOf(follower).JumpWallClock(TimeSpan.FromMinutes(minutes));
        await using CoordinationClient client = await world.ConnectAsync("a", follower);
        long before = leaders.GetUtcNow().ToUnixTimeMilliseconds();

        Stat stat = (await client.CreateWithStatAsync("/a")).Stat;

        Assert.InRange(stat.MtimeMs, before, leaders.GetUtcNow().ToUnixTimeMilliseconds());
        await world.StopAllAsync();
    });

    [Fact]
    public Task Each_member_names_the_leader_whose_clock_has_jumped_back() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeProcessesAsync();
        byte leader = world.Leader;
        await using (CoordinationClient client = await world.ConnectAsync("a", leader))
        {
            long before = (await client.CreateWithStatAsync("/a")).Stat.MtimeMs;
            world.ProcessOf(leader).JumpWallClock(TimeSpan.FromHours(-1));
            Assert.Equal(before, (await client.SetAsync("/a", new byte[1])).MtimeMs);
        }

        await world.PassAsync(1_000);

        Assert.All(world.Replicas.Keys, id => Assert.Matches(
            $@"^The clock of replica {leader}, the leader in term \d+, is 60 min behind",
            Assert.Single(world.LogOf(id).Lines, line => line.Id == EventIds.ClockBehind).Text));
        await world.StopAllAsync();
    });
}
