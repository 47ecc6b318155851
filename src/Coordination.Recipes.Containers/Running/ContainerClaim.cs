namespace Coordination.Recipes.Containers.Running;

/// <summary>The right of a container to run on a host, such as a slice of a pool.</summary>
public sealed record ContainerClaim
{
    /// <summary>The id of the claim. A container with another claim replaces the old one.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// The fencing token of the claim. A host refuses a request if its container belongs to a claim with a greater one.
    /// The container finds the token in the environment variable <c>COORDINATION_FENCING_TOKEN</c>. A greater token
    /// with the same <see cref="Id"/> leaves the container running with its old token. To replace it, change the id.
    /// </summary>
    public long FencingToken { get; init; }

    /// <summary>
    /// The znode that stands for the claim. When it is deleted, the host stops the container. Default: null, the claim
    /// lasts as long as the request.
    /// </summary>
    public ZPath? Znode { get; init; }
}
