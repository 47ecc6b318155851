using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;

namespace Coordination.Simulation.Tests;

/// <summary>Sessions move between connections with the full handshake and with ZooKeeper's plain one.</summary>
public sealed class PlainHandshakeTests
{
    // About every second run has a read-only connection. A sweep of this length cannot miss them by chance.
    private const int RunsForReadOnly = 30;

    [Fact]
    public Task Clients_with_some_plain_handshakes_keep_every_promise() => Sweep.RunAsync(
        "Clients with plain handshakes", 20, World.RunWithPlainHandshakesAsync, World.Options, quickSeeds: 6);

    [Fact]
    public async Task Clients_above_replicas_with_some_plain_handshakes_keep_every_promise()
    {
        const string Name = "Clients above replicas with plain handshakes";
        int readOnly = 0;

        IReadOnlyList<SimulationReport> runs = await Sweep.RunAsync(Name, 3, RunAsync, World.Options, quickSeeds: 1);

        TestLog.Print($"{Name}: {readOnly} of {runs.Count} runs had a read-only connection.");
        Assert.True(readOnly > 0 || runs.Count < RunsForReadOnly, "No run had a read-only connection.");

        async Task RunAsync(Testing.Simulation simulation)
        {
            await World.RunAboveClusterWithPlainHandshakesAsync(simulation);
            if (simulation.Record.Wire.Connections.Any(connection => connection.IsReadOnly))
                Interlocked.Increment(ref readOnly);
        }
    }
}
