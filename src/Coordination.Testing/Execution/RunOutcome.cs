namespace Coordination.Testing;

/// <summary>The end of one run.</summary>
/// <param name="Report">What the run has done, also if it has failed.</param>
/// <param name="Failure">The failure; null if the run has passed.</param>
internal sealed record RunOutcome(SimulationReport Report, RunFailure? Failure = null)
{
    /// <inheritdoc cref="SimulationChecks.IsEmpty" />
    public bool IsEmpty { get; init; }

    /// <summary>Whether the test has ended before any of its spawned bodies began.</summary>
    public bool HasNotWaited { get; init; }
}
