using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Work;

namespace Coordination.Recipes.Naming.Choosing;

/// <summary>
/// The failures of one instance, and the quarantine that follows from them. All times are counted from the same moment.
/// </summary>
internal sealed class FailureLedger(ResolverOptions options)
{
    private readonly Queue<TimeSpan> _failures = new();
    private TimeSpan _until = TimeSpan.MinValue;
    private TimeSpan _length;
    private TimeSpan _next = options.Quarantine;

    /// <summary>The end of the quarantine; null if the instance is in none.</summary>
    public TimeSpan? QuarantinedUntil(TimeSpan now)
    {
        bool isOver = now >= _until && !PlantedBugs.IsOn(PlantedRecipeBugs.QuarantinesForEver);
        return _until == TimeSpan.MinValue || isOver ? null : _until;
    }

    /// <summary>Adds a failure; true if it begins a quarantine, or renews one.</summary>
    public bool AddFailure(TimeSpan now)
    {
        // All calls that were under way fail together. They are no reason for a longer quarantine.
        if (now < _until)
        {
            _until = now + _length;
            return true;
        }

        if (_until != TimeSpan.MinValue && now - _until > options.MaxQuarantine)
            _next = options.Quarantine;
        _failures.Enqueue(now);
        while (now - _failures.Peek() > options.FailureWindow)
            _failures.Dequeue();

        // If an instance fails right after its quarantine, it goes back at once.
        bool isOnProbation = _next > options.Quarantine;
        if (_failures.Count < options.MostFailures && !isOnProbation)
            return false;
        _failures.Clear();
        _length = _next.Finite();
        _until = now + _length;
        _next = _next > options.MaxQuarantine / 2 ? options.MaxQuarantine : 2 * _next;
        return true;
    }
}
