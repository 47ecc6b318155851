using Coordination.Ensemble.Internal;

namespace Coordination.Ensemble.Connections;

/// <summary>Counts something until it is logged: at once for the first time, then once in a while.</summary>
internal sealed class RareCount(TimeProvider time)
{
    private readonly RareLine _line = new(time, RareLine.Usual);
    private long _count;

    public void Add() => _count++;

    /// <summary>Takes the count if it is to be logged now; otherwise returns 0.</summary>
    public long TakeDue()
    {
        long due = _count > 0 && _line.IsDue(out _) ? _count : 0;
        _count -= due;
        return due;
    }
}
