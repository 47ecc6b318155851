using Coordination.Recipes.Pooling.Records;

namespace Coordination.Recipes.Pooling;

/// <summary>A tenant of a pool.</summary>
public sealed class PoolTenant
{
    /// <summary>The name of the tenant, without a slash.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// The most that all slices of the tenant can have together. Default: <see cref="PoolResources.Unlimited"/>.
    /// </summary>
    public PoolResources Quota { get; init; } = PoolResources.Unlimited;

    /// <summary>
    /// The tenant's share of a pool that is too small for all. A tenant of weight 2 gets twice as much as one of weight
    /// 1. From 0.001 to 1,000. Default: 1.
    /// </summary>
    public double Weight { get; init; } = 1;

    internal byte[] ToData()
    {
        var record = new TenantRecord
        {
            Weight = Weight == 1 ? null : Weight,
            NoOthers = Quota.AllowsOtherExtras ? null : true,
        };
        record.Take(Quota, long.MaxValue);
        return PoolCodec.Write(record);
    }

    /// <exception cref="ArgumentException">A value is out of range.</exception>
    internal void Validate()
    {
        PoolPaths.Checked(Name, nameof(Name));
        ArgumentNullException.ThrowIfNull(Quota);
        Quota.Validate(nameof(Quota), long.MaxValue);
        if (Weight is not (>= 0.001 and <= 1000))
            throw new ArgumentException($"Weight is {Weight}; it must be from 0.001 to 1,000.");
    }
}
