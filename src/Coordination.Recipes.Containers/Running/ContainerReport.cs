using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running;

/// <summary>What a host reports of a container that it is asked to run.</summary>
public sealed record ContainerReport
{
    /// <summary>How far the host is.</summary>
    public ContainerRunState State { get; init; }

    /// <summary>
    /// The change of the request that the report is about: see <see cref="ContainerRun.Revision"/>.
    /// <see cref="Zxid.None"/> if the container is not asked for any more.
    /// </summary>
    public Zxid Revision { get; init; }

    /// <summary>The id of the container; an empty string if there is none.</summary>
    public string ContainerId { get; init; } = "";

    /// <summary>When the container was started last, as the engine writes it; an empty string if it never was.
    /// </summary>
    public string StartedAt { get; init; } = "";

    /// <summary>The exit code; null while the container runs.</summary>
    public int? ExitCode { get; init; }

    /// <summary>What the health check of the container says.</summary>
    public ContainerHealth Health { get; init; }

    /// <summary>
    /// The failures in a row. A run that lasts as long as <see cref="ContainerRunnerOptions.LongestBackOff"/> ends the
    /// row, and so does a change of the request.
    /// </summary>
    public int FailureCount { get; init; }

    /// <summary>
    /// The reason of the last failure or of a refusal, or the container of its group that it waits for. An empty string
    /// if there is none.
    /// </summary>
    public string Problem { get; init; } = "";

    /// <summary>The last lines that the container wrote before its last failure.</summary>
    public IReadOnlyList<string> LogTail { get; init; } = [];

    /// <summary>The bytes of the image that have been pulled; 0 unless a pull is under way.</summary>
    public long PulledBytes { get; init; }

    /// <summary>The bytes to pull, as far as the engine knows; 0 unless a pull is under way.</summary>
    public long ImageBytes { get; init; }

    /// <summary>The <see cref="Deciding.RunWish.Work"/> of a job that was started, and must not be again.</summary>
    internal string? StartedWork { get; init; }

    /// <summary>The <see cref="Deciding.RunWish.Work"/> of a container that has ended for good; else null.</summary>
    internal string? EndedWork { get; init; }

    /// <summary>
    /// How the container has ended for good, while <see cref="State"/> shows something else, such as its removal; else
    /// null.
    /// </summary>
    internal ContainerRunState? EndedAs { get; init; }
}
