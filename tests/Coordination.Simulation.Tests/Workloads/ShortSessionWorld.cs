using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// Idle clients have the shortest sessions, and replicas are often cut off. Such a session can end while its replica
/// still confirms it, unless the leader waits for that replica. Clients with longer sessions move away in time.
/// </summary>
internal static class ShortSessionWorld
{
    private const int Clients = 6;

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(30);

    public static async Task RunAsync(Testing.Simulation simulation)
    {
        simulation.Cluster(3, new Faults { PartitionsPerMinute = 6, MaxPartition = TimeSpan.FromSeconds(4) });
        SimulatedProcess[] clients =
        [
            .. Enumerable.Range(0, Clients).Select(i => simulation.Spawn(
                $"client{i}",
                static process => process.TimeProvider.DelayAsync(Duration).AsTask(),
                new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(1) })),
        ];
        await simulation.TimeProvider.DelayAsync(Duration);
        simulation.StopFaults();
        await Task.WhenAll(clients.Select(client => client.Ended));
        simulation.Check.ZooKeeperOrder();
    }
}
