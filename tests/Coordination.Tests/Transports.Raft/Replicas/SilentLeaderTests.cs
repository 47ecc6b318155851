using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A follower serves for 20 ticks without its leader. The next one must be there by then.</summary>
public sealed class SilentLeaderTests
{
    [Fact]
    public Task The_clients_of_the_followers_stay_connected() =>
        Simulation.SweepAsync(TestScale.Cases(20, quick: 20), async simulation =>
    {
        var world = new MemberWorld(simulation) { WritesOn = new SlowDisk(simulation) };
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte[] followers = [.. world.Replicas.Keys.Where(id => id != leader)];
        await using CoordinationClient first = await world.ConnectAsync("first", followers[0]);
        await using CoordinationClient second = await world.ConnectAsync("second", followers[1]);
        await world.PassAsync(simulation.Random.Next(200, 300));

        if (simulation.Random.Chance(0.5))
        {
            // One follower lacks an entry, so only the other one can be elected.
            world.Network.Cut(leader, followers[0]);
            await second.CreateAsync("/a");
        }

        world.CutOff(leader);
        for (int i = 0; i < 150; i++)
        {
            await first.ExistsAsync("/");
            await second.ExistsAsync("/");
            await world.PassAsync(10);
        }

        Assert.DoesNotContain(
            followers.SelectMany(id => world.LogOf(id).Lines),
            line => line.Id == Coordination.Ensemble.EventIds.ConnectionClosed);
        await world.StopAllAsync();
    });

    private sealed class SlowDisk(Simulation simulation) : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item) =>
            simulation.TimeProvider.Post(item, simulation.Random.NextTime(default, TimeSpan.FromMilliseconds(10)));
    }
}
