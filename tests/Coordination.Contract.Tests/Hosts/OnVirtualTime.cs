using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports;
using Coordination.Transports.InMemory;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>In memory, on virtual time: what waits for a session to expire takes no time.</summary>
public sealed class OnVirtualTime : IContractHost
{
    public static ContractNeeds Offers => Ensembles.Offers | ContractNeeds.Time;

    public static Task RunAsync(ContractCase contract) =>
        Simulation.RunAsync(1, simulation => RunAsync(contract, simulation, static transport => transport));

    internal static async Task RunAsync(ContractCase contract, Simulation simulation, Func<ITransport, ITransport> wrap)
    {
        var random = new SeededRandom(simulation.Seed);
        InMemoryEnsembleOptions options = Ensembles.Options(contract.Needs);
        options.TimeProvider = simulation.TimeProvider;
        options.DrawRandom = random.NextBytes;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(options);
        await contract.RunAsync(new ContractHost(wrap(ensemble.Transport), simulation.TimeProvider, Offers));
    }
}
