using Coordination.Ensemble;
using Coordination.Internal;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Opens connections to a replica inside this process.</summary>
internal sealed class ReplicaTransport(CoordinationEnsemble ensemble) : ITransport, IExplainedTransport
{
    private volatile bool _wasReady;

    /// <summary>See <see cref="RaftReplica.IsReady"/>.</summary>
    public Func<bool> IsReady { get; init; } = static () => true;

    public ConnectionOrigin Origin { get; init; } = ConnectionOrigin.InProcess;

    public bool IsReplica => true;

    public bool IsStarting => !_wasReady;

    public string? Obstacle => ensemble.Obstacle;

    public bool IsOver => ensemble.IsDisposed || HasFailed;

    public bool HasFailed => ensemble.Failure is not null;

    public void NoteReadiness()
    {
        if (!_wasReady && IsReady())
            _wasReady = true;
    }

    public ITransportConnection Open(IConnectionSink sink) => ensemble.Accept(sink, Origin);

    public override string ToString() => "the replica of this process";
}
