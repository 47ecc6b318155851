using Coordination.Recipes.Pooling;

namespace Coordination.Samples.ContainerAgent.Lines;

/// <summary>A request to <c>pool work</c>.</summary>
internal sealed record WorkRequest
{
    /// <summary><c>claim</c>, <c>release</c> or <c>resize</c>.</summary>
    public string? Op { get; init; }

    public string? Tenant { get; init; }

    public long? Cpu { get; init; }

    public long? Mem { get; init; }

    public long? Disk { get; init; }

    public long? Net { get; init; }

    public int Priority { get; init; }

    public string? Strategy { get; init; }

    public bool Preempt { get; init; }

    /// <summary>The id of the slice to release or to resize.</summary>
    public string? Slice { get; init; }

    /// <exception cref="ArgumentException">The strategy is unknown, or no amount is named.</exception>
    public SliceRequest ToClaim() => new()
    {
        Tenant = Tenant ?? "",
        Resources = (Cpu ?? Mem ?? Disk ?? Net) is null
            ? throw new ArgumentException("The claim names none of cpu, mem, disk and net.")
            : ToResources(PoolResources.None),
        Priority = Priority,
        Preempts = Preempt,
        Strategy = Strategy switch
        {
            null or "binpack" => SliceStrategy.Binpack,
            "spread" => SliceStrategy.Spread,
            _ => throw new ArgumentException($"The strategy '{Strategy}' is neither binpack nor spread."),
        },
    };

    /// <summary>The amounts of the request.</summary>
    /// <param name="others">The amounts of the resources that the request does not name.</param>
    public PoolResources ToResources(PoolResources others) => others with
    {
        CpuMillis = Cpu ?? others.CpuMillis,
        MemoryMiB = Mem ?? others.MemoryMiB,
        DiskMiB = Disk ?? others.DiskMiB,
        NetworkMbps = Net ?? others.NetworkMbps,
    };
}
