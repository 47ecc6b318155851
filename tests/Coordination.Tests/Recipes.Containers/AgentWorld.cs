using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Containers;

/// <summary>One host with its engine and its registrar, on virtual time.</summary>
internal sealed class AgentWorld(SimulatedProcess process)
{
    /// <summary>Longer than any of the times in <see cref="OptionsFor"/>.</summary>
    public static readonly TimeSpan Recovery = TimeSpan.FromSeconds(10);

    public FakeEngine Engine { get; } = new(process.TimeProvider);

    public ICoordinationClient Client => process.Client;

    /// <summary>Runs one host against an ensemble without faults.</summary>
    public static async Task RunAsync(Func<AgentWorld, Task> body, CoordinationClientOptions? client = null)
    {
        await Simulation.RunAsync(1, Served(async simulation =>
        {
            simulation.Spawn("agent", process => body(new AgentWorld(process)), client);
            await simulation.RunUntilQuietAsync();
        }));
    }

    public static ContainerRegistrationOptions OptionsFor(string host) => new()
    {
        Host = host,
        HostAddress = "10.0.0.1",
        ResyncInterval = TimeSpan.FromSeconds(2),
        EngineTimeout = TimeSpan.FromSeconds(1),
        EngineGrace = TimeSpan.FromSeconds(3),
    };

    public ContainerRegistrar Start(string host = "h1") =>
        ContainerRegistrar.Start(process.Client, Engine, OptionsFor(host));

    /// <summary>Starts a registrar, and waits until the tree shows all that runs.</summary>
    public async Task<ContainerRegistrar> StartSyncedAsync(string host = "h1")
    {
        ContainerRegistrar registrar = Start(host);
        await registrar.WaitUntilSyncedAsync();
        return registrar;
    }

    /// <summary>Lets events arrive and their writes be answered. No list is read meanwhile.</summary>
    public ValueTask SettleAsync() => PassAsync(0.5);

    public ValueTask PassAsync(double seconds) => process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(seconds));

    public ValueTask<IReadOnlyList<ContainerInstance>> RegisteredAsync() => process.Client.Containers().GetAsync();

    /// <summary>What differs between the engine and the tree; an empty text for nothing.</summary>
    public async ValueTask<string> DifferenceAsync()
    {
        string[] there = [.. Engine.Running.Select(Describe).Order(StringComparer.Ordinal)];
        string[] registered = [.. (await RegisteredAsync()).Select(Describe).Order(StringComparer.Ordinal)];
        return there.SequenceEqual(registered)
            ? "" : $"engine: {string.Join("; ", there)}\ntree: {string.Join("; ", registered)}";
    }

    private static string Describe(ContainerDetails one) =>
        $"{one.Id[..12]} {one.Name} {one.Status} {one.Health} {one.StartedAt} {one.Ports[0].HostPort}";

    private static string Describe(ContainerInstance one) =>
        $"{one.Id[..12]} {one.Name} {one.State} {one.Health} {one.StartedAt} {one.Endpoints[0].HostPort}";
}
