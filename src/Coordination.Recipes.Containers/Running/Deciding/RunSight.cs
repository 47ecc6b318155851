using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running.Deciding;

/// <summary>All that the next step for a container depends on.</summary>
internal sealed record RunSight
{
    /// <summary>What is asked; null if nothing is.</summary>
    public RunWish? Wish { get; init; }

    /// <summary>
    /// Whether anybody has ever asked this host for a container. If not, the tree may be another one than before, and
    /// the containers are left alone.
    /// </summary>
    public bool IsHostKnown { get; init; } = true;

    /// <summary>Whether the claim stands; null if nobody knows yet.</summary>
    public bool? IsClaimed { get; init; } = true;

    /// <summary>Why nobody knows whether the claim stands; null if there is no reason.</summary>
    public string? ClaimProblem { get; init; }

    /// <summary>The container of that name; null if the engine has none.</summary>
    public ContainerDetails? Container { get; init; }

    /// <summary>What the labels of the container say; null if the container is not one of this runner.</summary>
    public RunTag? Tag { get; init; }

    /// <summary>The name of a container before it in its group that does not run; null if all do.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>Whether those after it in its group have stopped, if they are to stop too.</summary>
    public bool MayStop { get; init; } = true;

    /// <summary>What this runner remembers.</summary>
    public RunPast Past { get; init; } = RunPast.None;

    /// <summary>The time since the start of the runner.</summary>
    public TimeSpan Now { get; init; }

    /// <summary>The request, for steps that only follow from one.</summary>
    public ContainerRequest Request => Wish?.Request ?? throw new InvalidOperationException("Nothing is asked.");
}
