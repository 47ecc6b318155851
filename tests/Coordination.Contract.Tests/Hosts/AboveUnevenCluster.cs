using Coordination.Testing;
using Coordination.Testing.Contracts;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>
/// As <see cref="AboveCluster"/>, but the replicas are slower than their clients, and lag behind each other. So a case
/// may fail here if it reads the write of another client without a sync.
/// </summary>
public sealed class AboveUnevenCluster : IContractHost
{
    public static bool IsVariation => true;

    public static ContractNeeds Offers => AboveCluster.Offers;

    public static Task RunAsync(ContractCase contract) => Simulation.SweepAsync(TestScale.Factor, simulation =>
    {
        var uneven = new Faults
        {
            MaxLatency = TimeSpan.FromMilliseconds(20),
            SlowMessage = 1,
            MaxSlowLatency = TimeSpan.FromMilliseconds(100),
        };
        return AboveCluster.RunAsync(contract, simulation, uneven);
    });
}
