namespace Coordination.Recipes.Containers.Running.Deciding;

/// <summary>What the tree asks for under one name.</summary>
internal sealed record RunWish
{
    public required string Name { get; init; }

    /// <summary>The change that created the request. A request that is deleted and made again is another one.</summary>
    public required Zxid Since { get; init; }

    /// <summary>The last change of the request.</summary>
    public required Zxid Revision { get; init; }

    /// <summary>The request; null if nobody can follow it.</summary>
    public ContainerRequest? Request { get; init; }

    /// <summary>Why nobody can follow the request.</summary>
    public string Fault { get; init; } = "";

    /// <summary>
    /// Stands for all of the request that a container cannot change later. It is the same in all versions of the
    /// library, as it would replace all containers otherwise.
    /// </summary>
    public string Fingerprint { get; init; } = "";

    /// <summary>Stands for the work. A change of the request that keeps it does not repeat a finished job.</summary>
    /// <remarks>
    /// Reports store it as <c>startedWork</c> or <c>endedWork</c>. So the text must stay the same in all versions,
    /// and with it the names in <see cref="ContainerRestart"/>. Otherwise an updated runner could repeat jobs.
    /// </remarks>
    public string Work => $"{Since.Value}-{Fingerprint}-{Request?.Restart}";
}
