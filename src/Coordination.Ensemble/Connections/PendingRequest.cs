namespace Coordination.Ensemble.Connections;

/// <summary>An unanswered request of a connection.</summary>
internal abstract class PendingRequest
{
    /// <summary>The bytes that the log holds for a write, or that the answer to a read will probably take.</summary>
    public long Bytes { get; init; }

    /// <summary>By how many bytes its answer would exceed <see cref="Bytes"/> now.</summary>
    public virtual long MeasureGrowth(EnsembleConnection connection) => 0;

    /// <summary>Whether it may be answered once everything before it is.</summary>
    public virtual bool IsReady => true;

    /// <summary>Answers it: its turn has come.</summary>
    public abstract void Answer(EnsembleConnectionRequests requests);
}
