namespace Coordination.Testing;

/// <summary>
/// The limits of one simulated run, its clocks, and the report of its end. A run that passes a limit fails, and says
/// what it was waiting for.
/// </summary>
public sealed class SimulationOptions
{
    /// <summary>The longest virtual time of a run. Default: 6 hours.</summary>
    public TimeSpan VirtualTimeLimit { get; set; } = TimeSpan.FromHours(6);

    /// <summary>The greatest number of items in a run. It ends loops that never wait. Default: 20,000,000.</summary>
    public long StepLimit { get; set; } = 20_000_000;

    /// <summary>
    /// The longest real time of one item. It ends a run that blocks its thread by a lock, a sleep or a synchronous
    /// wait. Default: 60 s.
    /// </summary>
    public TimeSpan RealTimeLimit { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>The number of events in <see cref="SimulationFailedException.Events"/>. Default: 50.</summary>
    public int EventsTold { get; set; } = 50;

    /// <summary>
    /// The greatest drift of a process's clock, in parts per million. Each process draws its drift between −this and
    /// +this. Default: 0, no drift.
    /// </summary>
    public int ClockDriftPpm { get; set; }

    /// <summary>
    /// The greatest error of a process's wall clock. Each process draws its error between −this and +this. Default:
    /// zero. Timestamps, which leases use, always begin at a random value.
    /// </summary>
    public TimeSpan WallClockOffset { get; set; }

    /// <summary>
    /// The faults of the run, timed from its beginning, in place of those that its seed would draw. Only the links and
    /// the disks of a cluster, and the jumps of wall clocks, are still drawn. The message of a failed sweep has such a
    /// schedule. Default: null, the seed draws all faults.
    /// </summary>
    public FaultSchedule? Schedule { get; set; }

    /// <summary>
    /// The greatest number of further runs in which <see cref="Simulation.SweepAsync"/> looks for the few faults that
    /// are enough for a failure. Default: 500. 0: it does not look for them.
    /// </summary>
    public int ShrinkingRuns { get; set; } = 500;

    /// <summary>
    /// The folder for the pages of failed runs. Default: null, the folder <c>simulations</c> beside the test's
    /// assembly. An empty string: no page is written.
    /// </summary>
    public string? PageFolder { get; set; }

    /// <summary>
    /// Gets one line when a sweep has passed: the number of seeds, and the faults that struck code at work. In xUnit,
    /// set it to the <c>WriteLine</c> of the test's output. Default: null.
    /// </summary>
    public Action<string>? Output { get; set; }

    /// <summary>
    /// The name of the test, for the file of its page. Null: the name of the method that is its body.
    /// </summary>
    internal string? TestName { get; set; }

    /// <summary>Whether only the outcome of the run matters: nobody reads its story.</summary>
    internal bool IsTrial { get; set; }

    /// <summary>Whether a <see cref="ClusterAudit"/> ends the run. Tests of the other checkers turn it off.</summary>
    internal bool AuditsReplicas { get; set; } = true;

    /// <summary>Returns changed options, and leaves these as they are.</summary>
    internal SimulationOptions With(Action<SimulationOptions> change)
    {
        var copy = (SimulationOptions)MemberwiseClone();
        change(copy);
        return copy;
    }

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(VirtualTimeLimit, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(StepLimit, 1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(RealTimeLimit, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(EventsTold, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(ClockDriftPpm);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ClockDriftPpm, 500_000);
        ArgumentOutOfRangeException.ThrowIfLessThan(WallClockOffset, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfNegative(ShrinkingRuns);
    }
}
