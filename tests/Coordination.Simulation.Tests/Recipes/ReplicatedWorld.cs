using Coordination.Simulation.Tests.Placement;
using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// A recipe's world above three replicas, the leader of which is killed under it: what holds above one ensemble in
/// memory must hold there too.
/// </summary>
internal static class ReplicatedWorld
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>Every recipe and the placement, above a cluster.</summary>
    public static readonly IReadOnlyDictionary<string, Func<Testing.Simulation, Task>> All =
        RecipeWorlds.All.Append(new("placement", PlacementWorld.RunAsync)).ToDictionary(
            world => world.Key, world => (Func<Testing.Simulation, Task>)(simulation => RunAsync(simulation, world)));

    // They judge how long something took, by one clock for all; or items are due then, by the clocks of the processes.
    private static readonly string[] Timed = ["queue", "consumer", "placement", "losses", "virtual-ip"];

    /// <summary>No clock is right, and none runs as fast as another, unless times are judged.</summary>
    public static SimulationOptions OptionsOf(string recipe) => Timed.Contains(recipe)
        ? new SimulationOptions()
        : new SimulationOptions { ClockDriftPpm = 20_000, WallClockOffset = TimeSpan.FromDays(1) };

    private static async Task RunAsync(
        Testing.Simulation simulation, KeyValuePair<string, Func<Testing.Simulation, Task>> world)
    {
        // That one says itself what goes wrong with its clients.
        Faults faults = world.Key == "losses" ? Faults.None : RecipeWorld.DrawFaults(simulation.Random);
        faults.ReplacementsPerMinute = world.Key == "losses" ? 0 : 1;
        faults.ClockJumpsPerMinute = Timed.Contains(world.Key) ? 0 : 1;
        if (!Timed.Contains(world.Key) && simulation.Random.Fork("lag").Chance(0.3))
            faults.SlowestApplying = TimeSpan.FromMilliseconds(200); // So a read often lacks the writes of others.
        SimulatedEnsemble cluster = simulation.Cluster(faults);
        int kills = 0;
        _ = KillLeadersAsync(simulation, cluster, () => kills++);
        await world.Value(simulation);
        Assert.NotEqual(0, kills);
        await ClusterLiveness.RequireAsync(simulation, cluster);
    }

    // The first kill comes before any world can end. The pauses then grow, so that each world gets on.
    private static async Task KillLeadersAsync(Testing.Simulation simulation, SimulatedEnsemble cluster, Action killed)
    {
        SeededRandom random = simulation.Random.Fork("leaders");
        for (TimeSpan most = RecipeWorld.Shortest; ; most *= 4)
        {
            await simulation.TimeProvider.DelayAsync(random.NextTime(2 * Second, most));
            if (simulation.AreFaultsStopped)
                return;
            foreach (SimulatedProcess replica in random.Chance(0.2) ? cluster.Replicas : [cluster.Process])
                replica.Crash();
            killed();
        }
    }
}
