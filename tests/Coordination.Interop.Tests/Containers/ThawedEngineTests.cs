using Coordination.Interop.Tests.Tcp;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Tests.Samples.Commands;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Containers;

/// <summary>A frozen engine goes on at the last moment of an attempt to reach it.</summary>
public sealed class ThawedEngineTests
{
    // The registrar looks for an answer so many times within its time-out. No other timer has this length.
    private const int Ticks = 4;
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(777);

    [Fact]
    public async Task An_engine_that_thaws_in_the_last_tick_is_not_lost_again()
    {
        TestScale.SkipIfQuick();
        await using EngineProcess engine = await EngineProcess.StartAsync();
        await TestImage.BuildAsync(engine.Client);
        await engine.RunAsync(TestImage.SpecOf("thawed"));
        await using OurServer server = OurServer.Start();
        var clock = new HeldTicks(Tick);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server.ConnectString)),
            new CoordinationClientOptions { TimeProvider = clock });
        PingTap pings = PingTap.Of(engine.Client);
        await using ContainerRegistrar registrar = ContainerRegistrar.Start(
            client, pings.Engine, new() { Host = "h1", HostAddress = "127.0.0.1", EngineTimeout = Tick * Ticks });
        await WaitForAsync(client, ContainerInstanceState.Running);

        await engine.FreezeAsync();
        Action tick = await clock.NextAsync();
        while (registrar.State != ContainerRegistrarState.EngineLost)
            tick = await PassAsync(tick, clock);
        await WaitForAsync(client, ContainerInstanceState.Unknown);

        // This is the first tick of the next attempt.
        for (int i = 0; i < Ticks; i++)
            tick = await PassAsync(tick, clock);
        CancellationToken attempt = pings.Connection;
        await engine.ThawAsync();
        await pings.Answered;
        await WaitForAsync(client, ContainerInstanceState.Running);
        await PassAsync(tick, clock);

        Assert.False(attempt.IsCancellationRequested, "The registrar has given up an engine that answers.");
        Assert.True(Assert.Single(await client.Containers().GetAsync()).IsReady);
    }

    private static Task<Action> PassAsync(Action tick, HeldTicks clock)
    {
        tick();
        return clock.NextAsync();
    }

    private static Task<ContainerChange> WaitForAsync(ICoordinationClient client, ContainerInstanceState state) =>
        RecipeEvents.PatientlyAsync(late =>
            client.Containers().WatchAsync(late).FirstAsync(change => change.Instance?.State == state, late).AsTask());
}
