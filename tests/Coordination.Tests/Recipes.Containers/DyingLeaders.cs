using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Containers;

/// <summary>Runs a host above three replicas. Their leaders are killed until the faults are stopped.</summary>
internal static class DyingLeaders
{
    /// <param name="longestLife">The longest time before the first kill. It doubles after each.</param>
    /// <param name="host">Runs the host through a schedule of steps, stops the faults and checks the result.</param>
    public static Task SweepAsync(TimeSpan longestLife, Func<Simulation, SimulatedProcess, byte[], Task> host) =>
        Simulation.SweepAsync(TestScale.Cases(perFactor: 10, quick: 3), async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster(Faults.None);
        byte[] steps = new byte[simulation.Random.Next(100, 200)];
        simulation.Random.NextBytes(steps);
        int kills = 0;
        simulation.Spawn("host", async process =>
        {
            await process.Client.SyncAsync(ZPath.Root);
            _ = KillAsync();
            await host(simulation, process, steps);
        });

        await simulation.RunUntilQuietAsync();

        Assert.NotEqual(0, kills);

        async Task KillAsync()
        {
            SeededRandom random = simulation.Random.Fork("leaders");
            for (TimeSpan most = longestLife; ; most *= 2, kills++)
            {
                await simulation.TimeProvider.DelayAsync(random.NextTime(most / 2, most));
                if (simulation.AreFaultsStopped)
                    return;
                cluster.Process.Crash();
            }
        }
    });
}
