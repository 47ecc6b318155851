using Coordination.Testing.Contracts;

namespace Coordination.Contract.Tests.Hosts;

/// <summary>Runs each contract case on an ensemble of its own.</summary>
public interface IContractHost
{
    /// <summary>What its ensembles have.</summary>
    static abstract ContractNeeds Offers { get; }

    /// <summary>Whether it repeats another host with other timing. A quick run then has every fifth case.</summary>
    static virtual bool IsVariation => false;

    static abstract Task RunAsync(ContractCase contract);
}
