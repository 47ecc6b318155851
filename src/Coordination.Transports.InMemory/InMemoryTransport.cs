using Coordination.Ensemble;
using Coordination.Internal;

namespace Coordination.Transports.InMemory;

/// <summary>Opens connections to an ensemble inside this process.</summary>
internal sealed class InMemoryTransport(CoordinationEnsemble ensemble) : ITransport, IExplainedTransport
{
    public string? Obstacle => ensemble.Obstacle;

    public bool IsOver => ensemble.IsDisposed;

    public bool HasFailed => ensemble.Failure is not null;

    public ITransportConnection Open(IConnectionSink sink) => ensemble.Accept(sink, ConnectionOrigin.InProcess);

    public override string ToString() => "the in-memory ensemble";
}
