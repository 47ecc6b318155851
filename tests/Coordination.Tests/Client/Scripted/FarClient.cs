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
        RunAsync(bytesPerSecond: 1e7, latency: 2.5 * Step, async (near, far, _) =>
    {
        await near.EnsurePathAsync("/line/0");
        await run(near, far);
    });

    /// <summary>The same with an empty tree, and with another link for the far client.</summary>
    public static Task RunAsync(
        double bytesPerSecond, TimeSpan latency, Func<CoordinationClient, CoordinationClient, SlowLink, Task> run) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        await using CoordinationClient near = await ConnectAsync(ensemble.Transport);
        var link = new SlowLink(ensemble.Transport, time, bytesPerSecond) { Latency = latency };
        await using CoordinationClient far = await ConnectAsync(link);

        await run(near, far, link);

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
