using Coordination.Testing;
using Coordination.Testing.Contracts;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>
/// In memory, on virtual time. Some messages are much slower than others, as on a busy machine. So a case may fail
/// here if it needs one connection to be faster than another.
/// </summary>
public sealed class OverUnevenLinks : IContractHost
{
    public static bool IsVariation => true;

    public static ContractNeeds Offers => OnVirtualTime.Offers;

    private static int Seeds => TestScale.Cases(4, quick: 4);

    public static Task RunAsync(ContractCase contract) => Simulation.SweepAsync(Seeds, simulation =>
    {
        var uneven = new Faults { SlowMessage = 0.2, MaxSlowLatency = TimeSpan.FromMilliseconds(300) };
        return OnVirtualTime.RunAsync(
            contract, simulation, inner => new FaultTransport(inner, uneven, simulation.Seed, simulation.TimeProvider));
    });
}
