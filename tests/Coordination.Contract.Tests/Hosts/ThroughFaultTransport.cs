using Coordination.Testing;
using Coordination.Testing.Contracts;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>
/// In memory, on virtual time, through the fault transport with no fault: every call is a suspension point.
/// </summary>
public sealed class ThroughFaultTransport : IContractHost
{
    public static ContractNeeds Offers => OnVirtualTime.Offers;

    public static Task RunAsync(ContractCase contract) => Simulation.RunAsync(1, simulation => OnVirtualTime.RunAsync(
        contract, simulation, inner => new FaultTransport(inner, Faults.None, seed: 1, simulation.TimeProvider)));
}
