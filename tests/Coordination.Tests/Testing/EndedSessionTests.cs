using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports.InMemory;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>A session that a test ends does end, whatever its client and its server do meanwhile.</summary>
public sealed class EndedSessionTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);

    // Its session outlives every fault of these tests.
    private static CoordinationClientOptions Patient => new() { SessionTimeout = TimeSpan.FromSeconds(40) };

    [Fact]
    public Task In_a_cluster() => Simulation.SweepAsync(TestScale.Cases(20, quick: 10), async simulation =>
    {
        simulation.Cluster();
        await simulation.Spawn("a", static process =>
            ShowThatItEndsAsync(process.Client, process.Transport, process.TimeProvider)).Ended;
    });

    [Theory]
    [InlineData(1, true)]
    [InlineData(1, false)]
    [InlineData(3, true)]
    [InlineData(3, false)]
    public Task When_the_leader_crashes(int replicas, bool before) => Simulation.SweepAsync(5, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster(replicas);
        await simulation.Spawn("a", async process =>
        {
            SessionId session = process.Client.Session.Id;

            if (before)
                cluster.Process.Crash();
            process.Transport.ExpireSession();
            if (!before)
                cluster.Process.Crash();
            await process.TimeProvider.DelayAsync(Long);

            Assert.NotEqual(session, process.Client.Session.Id);
        }, Patient).Ended;
    });

    [Fact]
    public Task Behind_a_link_that_needs_seconds_for_each_step() => Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider clock = simulation.TimeProvider;
        SimulatedEnsemble ensemble = simulation.InMemory();
        var network = new FaultTransport(ensemble.Transport, Faults.None, simulation.Seed, clock);
        var transport = new FaultTransport(network, Faults.None, simulation.Seed, clock);
        await using var connection = new BareConnection(clock);
        await connection.ConnectAsync(transport, default, 2 * Long, Zxid.None);
        network.Faults = new Faults { MinLatency = Second, MaxLatency = Second };

        transport.ExpireSession();
        await clock.DelayAsync(Long);

        Assert.Equal(0, ensemble.SessionCount);
    });

    [Fact]
    public Task After_another_client_has_asked_for_it_with_a_wrong_password() => Simulation.RunAsync(1, simulation =>
    {
        simulation.InMemory();
        return simulation.Spawn("a", static async process =>
        {
            SessionTicket wrong = process.Client.Session.Ticket with { Password = default };
            await using ICoordinationClient other =
                await process.ConnectAsync(new CoordinationClientOptions { Resume = wrong });

            await ShowThatItEndsAsync(process.Client, process.Transport, process.TimeProvider);
        }).Ended;
    });

    [Fact]
    public Task But_not_once_all_faults_have_ended() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster(replicas: 1);
        await simulation.Spawn("a", async process =>
        {
            SessionId session = process.Client.Session.Id;
            cluster.Process.Crash();

            process.Transport.ExpireSession();
            simulation.StopFaults();
            await process.TimeProvider.DelayAsync(Long);

            Assert.Equal((session, true), (process.Client.Session.Id, process.Client.Session.IsValid));
        }, Patient).Ended;
    });

    [Fact]
    public Task Of_each_client_that_is_away() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble ensemble = simulation.InMemory();
        await simulation.Spawn("a", async process =>
        {
            await using ICoordinationClient second = await process.ConnectAsync(Patient);
            process.Transport.Partition();
            process.Transport.Disconnect();
            await process.TimeProvider.DelayAsync(Second);

            process.Transport.ExpireSession();
            await process.TimeProvider.DelayAsync(Second);

            Assert.Equal(0, ensemble.SessionCount);
            process.Transport.Heal();
        }, Patient).Ended;
    });

    [Fact]
    public Task But_not_one_that_another_process_has_taken_over() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        SimulatedProcess first = simulation.Spawn("first", static process => process.Client.DetachAsync().AsTask());
        await first.Ended;

        await simulation.Spawn("heir", async process =>
        {
            first.Transport.ExpireSession();
            await process.TimeProvider.DelayAsync(Long);

            Assert.Equal(first.Client.Session.Id, process.Client.Session.Id);
        }, new CoordinationClientOptions { Resume = first.Client.Session.Ticket }).Ended;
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
