using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Work;

namespace Coordination.Tests.Client.Scripted;

/// <summary>A near client makes a step every 10 ms, and a far one needs 25 ms for a round trip.</summary>
internal static class FarClient
{
    public static readonly TimeSpan Step = TimeSpan.FromMilliseconds(10);

    /// <param name="run">Gets the near client and the far one. The tree has <c>/line/0</c>.</param>
    public static Task RunAsync(Func<CoordinationClient, CoordinationClient, Task> run) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        await using CoordinationClient near = await ConnectAsync(ensemble.Transport);
        await using CoordinationClient far =
            await ConnectAsync(new SlowLink(ensemble.Transport, time, bytesPerSecond: 1e7) { Latency = 2.5 * Step });
        await near.EnsurePathAsync("/line/0");

        await run(near, far);

        ValueTask<CoordinationClient> ConnectAsync(ITransport transport) => CoordinationClient.ConnectAsync(
            transport, new CoordinationClientOptions { TimeProvider = time, Random = simulation.Random });
    });

    /// <summary>Replaces the child of <c>/line</c> by the one with the next number, once in each step.</summary>
    public static async Task ReplaceAsync(CoordinationClient near, int from, int to)
    {
        for (int i = from; i < to; i++)
        {
            await near.CreateAsync($"/line/{i + 1}");
            await near.DeleteAsync($"/line/{i}");
            await near.TimeProvider.DelayAsync(Step);
        }
    }
}
