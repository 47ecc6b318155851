using Coordination.Ensemble;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;

namespace Coordination.Samples.Server;

/// <summary>The ensemble of the server, with a directory or in memory.</summary>
internal sealed class ServedEnsemble : IAsyncDisposable
{
    private readonly IAsyncDisposable _owner;

    private ServedEnsemble(IAsyncDisposable owner, CoordinationEnsemble ensemble, CancellationToken failed)
    {
        _owner = owner;
        Ensemble = ensemble;
        Failed = failed;
    }

    /// <summary>The ensemble that the server serves.</summary>
    public CoordinationEnsemble Ensemble { get; }

    /// <summary>Cancelled when the ensemble can serve no client any more.</summary>
    public CancellationToken Failed { get; }

    /// <summary>The replica that stores the ensemble; null for one in memory.</summary>
    public RaftReplica? Replica => _owner as RaftReplica;

    /// <summary>Starts a replica or an ensemble in memory, by the type of the options.</summary>
    public static ServedEnsemble Start(EnsembleOptions options)
    {
        if (options is RaftReplicaOptions durable)
        {
            RaftReplica replica = RaftReplica.Start(durable);
            return new ServedEnsemble(replica, replica.Ensemble, replica.Failed);
        }

        InMemoryEnsemble ensemble = InMemoryEnsemble.Start((InMemoryEnsembleOptions)options);
        return new ServedEnsemble(ensemble, ensemble.Ensemble, CancellationToken.None);
    }

    /// <summary>Stops the ensemble. The data in a directory is there at the next start.</summary>
    public ValueTask DisposeAsync() => _owner.DisposeAsync();
}
