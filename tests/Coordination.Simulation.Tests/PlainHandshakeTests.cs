using Coordination.Simulation.Tests.Workloads;

namespace Coordination.Simulation.Tests;

/// <summary>Sessions move between connections with the full handshake and with ZooKeeper's plain one.</summary>
public sealed class PlainHandshakeTests
{
    [Fact]
    public Task Clients_with_some_plain_handshakes_keep_every_promise() => Sweep.RunAsync(
        "Clients with plain handshakes", 20, World.RunWithPlainHandshakesAsync, World.Options, quickSeeds: 6);

    [Fact]
    public Task Clients_above_replicas_with_some_plain_handshakes_keep_every_promise() => Sweep.RunAsync(
        "Clients above replicas with plain handshakes",
        3,
        World.RunAboveClusterWithPlainHandshakesAsync,
        World.Options,
        quickSeeds: 1);
}
