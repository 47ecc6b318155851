using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>On virtual time, above three replicas; each connection goes to the next one.</summary>
public sealed class AboveCluster : IContractHost
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(100);

    public static ContractNeeds Offers => OnVirtualTime.Offers;

    public static Task RunAsync(ContractCase contract) =>
        Simulation.RunAsync(1, simulation => RunAsync(contract, simulation, Faults.None));

    internal static async Task RunAsync(ContractCase contract, Simulation simulation, Faults betweenReplicas)
    {
        SimulatedEnsemble cluster = simulation.Cluster(faults: betweenReplicas, configure: options =>
        {
            options.EnforceQuota = true;
            Ensembles.Prepare(options, contract.Needs);
        });
        while (!cluster.IsServing)
            await simulation.TimeProvider.DelayAsync(Moment);
        await contract.RunAsync(new ContractHost(new InTurn(cluster), simulation.TimeProvider, Offers));
    }

    private sealed class InTurn(SimulatedEnsemble cluster) : ITransport
    {
        private int _next;

        public ITransportConnection Open(IConnectionSink sink) =>
            cluster.Ends[_next++ % cluster.Ends.Count]().Transport.Open(sink);
    }
}
