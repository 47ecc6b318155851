using Coordination.Testing;
using Coordination.Transports.InMemory;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>A session that a test ends does end, although its client tries to take it back at once.</summary>
public sealed class EndedSessionTests
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);

    [Fact]
    public Task In_a_cluster() => Simulation.SweepAsync(TestScale.Cases(20, quick: 10), async simulation =>
    {
        simulation.Cluster();
        await simulation.Spawn("a", static process =>
            ShowThatItEndsAsync(process.Client, process.Transport, process.TimeProvider)).Ended;
    });

    [Fact]
    public Task Behind_a_transport_with_uneven_delays() => Simulation.SweepAsync(200, async simulation =>
    {
        TimeProvider clock = simulation.TimeProvider;
        var random = new SeededRandom(simulation.Seed);
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(
            new InMemoryEnsembleOptions { TimeProvider = clock, DrawRandom = random.NextBytes });
        var uneven = new Faults { SlowMessage = 0.3, MaxSlowLatency = TimeSpan.FromMilliseconds(300) };
        var network = new FaultTransport(ensemble.Transport, uneven, simulation.Seed, clock);
        var transport = new FaultTransport(network, Faults.None, simulation.Seed, clock);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            transport, new CoordinationClientOptions { TimeProvider = clock, Random = random });

        await ShowThatItEndsAsync(client, transport, clock);
    });

    private static async Task ShowThatItEndsAsync(
        ICoordinationClient client, FaultTransport transport, TimeProvider clock)
    {
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        SessionId before = client.Session.Id;

        transport.ExpireSession();
        await clock.DelayAsync(Long);

        Assert.NotEqual(before, client.Session.Id);
        Assert.Null(await client.ExistsAsync("/mine"));
    }
}
