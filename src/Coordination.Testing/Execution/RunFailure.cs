namespace Coordination.Testing;

/// <summary>The failure of a run, with all that its message and its page need. It keeps no process in memory.</summary>
/// <param name="reason">The reason, as a sentence.</param>
/// <param name="cause">The exception of the test or of a process; null if there is none.</param>
internal sealed class RunFailure(string reason, Exception? cause)
{
    public string Reason { get; } = reason;

    public Exception? Cause { get; } = cause;

    /// <summary>The last events, oldest first.</summary>
    public IReadOnlyList<TraceEvent> Events { get; init; } = [];

    /// <summary>The names of the processes that a schedule calls by their numbers.</summary>
    public IReadOnlyList<string> Clients { get; init; } = [];

    /// <summary>The faults that the seed drew.</summary>
    public FaultSchedule Drawn { get; init; } = new([]);

    /// <summary>What happened; null if nobody wants to know, or if it could not be told.</summary>
    public FailureStory? Story { get; init; }

    /// <summary>
    /// Tells this failure from others: the type of the exception, and the first words of its message without names and
    /// numbers, which differ from run to run.
    /// </summary>
    public string Kind { get; } = cause?.GetType() + ": " + string.Join(' ', (cause?.Message ?? reason)
        .Split(' ').Where(word => word.Length > 0 && word.All(char.IsAsciiLetter)).Take(4));
}
