using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running;

/// <summary>A container that a host is asked to run.</summary>
public sealed record ContainerRequest
{
    private const int LeastNameLength = 2;
    private const int MostNameLength = 128;

    /// <summary>
    /// The name, unique on the host, and of the container too. It has 2 to 128 characters: letters and digits of ASCII,
    /// and after the first also <c>_</c>, <c>.</c> and <c>-</c>.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>
    /// The container. Its <see cref="ContainerSpec.Name"/> stays null. A change replaces the container. Only its
    /// <see cref="ContainerSpec.Limits"/> change while it runs, except the rates of a
    /// <see cref="ContainerLimits.BlockDevice"/>. A limit that is taken away stays until the container is replaced.
    /// </summary>
    /// <remarks>
    /// The old container is removed before the new image is pulled. If the pull fails, no container runs.
    /// </remarks>
    public required ContainerSpec Spec { get; init; }

    /// <summary>The right to run on the host, such as a slice of a pool. Default: null, no right is needed.</summary>
    public ContainerClaim? Claim { get; init; }

    /// <summary>Whether the container is started again after its end. Default: always.</summary>
    public ContainerRestart Restart { get; init; }

    /// <summary>
    /// Whether the image is pulled before each creation of the container, because its tag may have moved on. Default:
    /// false, it is pulled only if the host does not have it.
    /// </summary>
    public bool PullsAlways { get; init; }

    /// <summary>
    /// Containers of the host that belong together. They start and stop in their <see cref="Order"/>. Default: null,
    /// none. A blank name counts as null.
    /// </summary>
    public string? Group { get; init; }

    /// <summary>
    /// The place in the group. A container starts when all with a lower order run and are healthy, or have done their
    /// work. It stops when those with a greater order that are to stop have stopped. Default: 0.
    /// </summary>
    public int Order { get; init; }

    /// <summary>Returns what is wrong with the request, as a sentence; null if it is valid.</summary>
    internal string? FindFault()
    {
        if (!IsName(Name))
        {
            return $"The name '{Name}' is not valid: it must have {LeastNameLength} to {MostNameLength} letters, "
                + "digits, '_', '.' or '-', and begin with a letter or digit.";
        }

        if (Spec is null || string.IsNullOrWhiteSpace(Spec.Image))
            return $"The container '{Name}' has no image.";
        if (Spec.Name is not null && Spec.Name != Name)
            return $"The container has the name '{Spec.Name}', and its request '{Name}'. Leave out the first.";
        if (Spec.HealthCheck is { Command.Count: 0 })
            return $"The health check of the container '{Name}' has no command."; // Docker 20.10 crashes at it.
        if (!Enum.IsDefined(Restart))
            return $"Restart is {Restart}; it must be Always, OnFailure or Never.";
        return Claim is { } claim && string.IsNullOrWhiteSpace(claim.Id)
            ? $"The claim of the container '{Name}' has no id." : null;
    }

    /// <summary>The rules of Docker for the names of containers, and a limit.</summary>
    private static bool IsName(string? name) =>
        name is { Length: >= LeastNameLength and <= MostNameLength } && char.IsAsciiLetterOrDigit(name[0])
        && name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '.' or '-');
}
