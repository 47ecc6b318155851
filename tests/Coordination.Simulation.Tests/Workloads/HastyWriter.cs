using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// A client that takes for granted that a cluster answers each write at once. While another leader is elected it does
/// not: that is what fault schedules must find.
/// </summary>
internal static class HastyWriter
{
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public static Task RunAsync(Testing.Simulation simulation) => RunAsync(simulation, Patience);

    public static async Task RunAsync(Testing.Simulation simulation, TimeSpan patience)
    {
        SimulatedEnsemble cluster = simulation.Cluster();
        while (!cluster.IsServing)
            await simulation.TimeProvider.DelayAsync(Pause);
        simulation.Spawn("writer", process => WriteAsync(process, patience));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(15));
    }

    private static async Task WriteAsync(SimulatedProcess process, TimeSpan patience)
    {
        await HurryAsync(process, process.Client.CreateAsync("/a").AsTask(), patience);
        while (true)
        {
            await HurryAsync(process, process.Client.SetAsync("/a", new byte[1]).AsTask(), patience);
            await process.TimeProvider.DelayAsync(Pause);
        }
    }

    private static async Task HurryAsync(SimulatedProcess process, Task write, TimeSpan patience)
    {
        try
        {
            await write.WaitAsync(patience, process.TimeProvider);
        }
        catch (TimeoutException)
        {
            throw new InvalidOperationException($"A write took more than {patience}.");
        }
    }
}
