using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;

namespace Coordination.Recipes.Containers.Running.Deciding;

/// <summary>
/// What a runner remembers of a container. It may forget all of it, as it does in a crash: then it begins a new row of
/// failures, but does nothing twice.
/// </summary>
internal sealed record RunPast
{
    public static readonly RunPast None = new();

    public ImageSight Image { get; init; }

    /// <summary>
    /// The limits that the container was given last; null if only the engine knows them, as after a restart of the
    /// runner.
    /// </summary>
    public ContainerLimits? Limits { get; init; }

    /// <summary>Whether a change of the limits has failed since the last attempt to start.</summary>
    public bool HasUpdateFailed { get; init; }

    /// <summary>When the last run that was examined had started, as the engine writes it.</summary>
    public string ExaminedStart { get; init; } = "";

    /// <summary>
    /// How the container has ended for good; null if it has not. So it does not run again if somebody removes it.
    /// </summary>
    public ContainerRunState? End { get; init; }

    /// <summary>
    /// Whether a container was started for the present request, or may have been. If it is gone without an
    /// <see cref="End"/>, somebody else has removed it.
    /// </summary>
    public bool WasStarted { get; init; }

    /// <summary>
    /// The id of the last container that the runner stopped in order to remove it; null for none. Its exit code is no
    /// result of the work.
    /// </summary>
    public string? InterruptedId { get; init; }

    /// <summary>The failures in a row.</summary>
    public int FailureCount { get; init; }

    /// <summary>The time before which nothing is done.</summary>
    public TimeSpan RetryAt { get; init; }

    /// <summary>The reason of the last failure.</summary>
    public string Problem { get; init; } = "";

    /// <summary>The last lines of the last run that has failed.</summary>
    public IReadOnlyList<string> LogTail { get; init; } = [];

    /// <summary>What an earlier runner has reported.</summary>
    public static RunPast Of(ContainerReport told) => new()
    {
        ExaminedStart = told.State is ContainerRunState.BackingOff or ContainerRunState.Succeeded
            or ContainerRunState.Failed ? told.StartedAt : "",
        End = told.State is ContainerRunState.Succeeded or ContainerRunState.Failed ? told.State : told.EndedAs,
        WasStarted = told.StartedWork is not null,
        FailureCount = told.FailureCount,

        // In these states it may be about a failed look or a wait.
        Problem = told.State is ContainerRunState.Unknown or ContainerRunState.Pending ? "" : told.Problem,
        LogTail = told.LogTail,
    };

    /// <summary>The request has changed.</summary>
    /// <param name="isSameWork">Whether it asks for the same as before, so that it is not done again.</param>
    public RunPast AfterChange(bool isSameWork) => isSameWork && End is not null
        ? this // Work that has ended keeps its reason.
        : None with { Limits = Limits, InterruptedId = InterruptedId, WasStarted = isSameWork && WasStarted };

    /// <summary>Somebody has removed a container that must not be started again.</summary>
    public RunPast AfterRemoval() => this with
    {
        End = ContainerRunState.Failed,
        FailureCount = FailureCount + 1,
        Problem = "The container was removed before the runner saw how it ended.",
    };

    /// <summary>A step has failed.</summary>
    public RunPast AfterFailure(string problem, TimeSpan now, BackOff backOff) => this with
    {
        FailureCount = FailureCount + 1,
        RetryAt = now + backOff.After(FailureCount + 1),
        Problem = problem,
    };

    /// <summary>The container has ended.</summary>
    /// <param name="ended">The container.</param>
    /// <param name="restart">When it is to be started again.</param>
    /// <param name="logTail">The last lines of its output.</param>
    /// <param name="now">The time since the start of the runner.</param>
    /// <param name="backOff">The pauses.</param>
    public RunPast AfterEnd(
        ContainerDetails ended, ContainerRestart restart, IReadOnlyList<string> logTail, TimeSpan now, BackOff backOff)
    {
        RunPast next = this with { ExaminedStart = ended.StartedAt, End = null };
        if (FailureOf(ended, restart) is not { } failure)
            return next with { End = ContainerRunState.Succeeded };

        next = next with { Problem = failure, LogTail = logTail };
        if (restart == ContainerRestart.Never)
            return next with { End = ContainerRunState.Failed, FailureCount = FailureCount + 1 };
        if (TimeOf(ended) >= backOff.Longest)
            next = next with { FailureCount = 0 };
        return next.AfterFailure(failure, now, backOff);
    }

    /// <summary>
    /// Why the end of a container is a failure; null if it is none. For a container that is always to run, any end is
    /// one: else it would be started again and again without a pause.
    /// </summary>
    public static string? FailureOf(ContainerDetails ended, ContainerRestart restart)
    {
        // The kernel may have killed only a child, and the work has gone on without it.
        bool isFailure = ended.ExitCode != 0 || restart == ContainerRestart.Always;
        if (ended.WasOutOfMemory && isFailure)
            return "The container used too much memory.";

        // An unhealthy container was stopped for that, and may end with any exit code. Its health is what it was then.
        if (ended.Health == ContainerHealth.Unhealthy)
            return "The health check of the container failed.";
        if (ended.Problem.Length > 0)
            return ended.Problem;
        return isFailure ? $"The container ended with exit code {ended.ExitCode}." : null;
    }

    private static TimeSpan TimeOf(ContainerDetails ended) =>
        RecordCodec.TimeOf(ended.StartedAt) is { } start && RecordCodec.TimeOf(ended.FinishedAt) is { } end
            ? end - start : TimeSpan.Zero;
}
