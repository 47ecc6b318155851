using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>Checks that a pool fits a CRUSH map.</summary>
internal static class PoolRules
{
    /// <exception cref="ArgumentException">The pool does not fit the map.</exception>
    public static void Check(CrushMap crush, Pool pool)
    {
        if (FindProblem(crush, pool) is { } problem)
            throw new ArgumentException(problem, nameof(pool));
    }

    public static string? FindProblem(CrushMap crush, Pool pool)
    {
        if (crush.FindRule(pool.RuleId) is null)
            return $"The map has no rule {pool.RuleId}.";
        if (pool.PgNum is 0 or > PlacementLimits.MaxGroups)
            return $"{pool.PgNum} groups; from 1 to {PlacementLimits.MaxGroups} are possible.";
        if (pool.PgpNum is 0 || pool.PgpNum > pool.PgNum)
            return $"{pool.PgpNum} groups are placed on their own; from 1 to all {pool.PgNum} are possible.";
        if (pool.Size is < 1 or > CrushLimits.MaxReplicas)
            return $"{pool.Size} replicas; from 1 to {CrushLimits.MaxReplicas} are possible.";
        return null;
    }

    /// <summary>Whether the pool's rule ends at devices. The rule of every new map must.</summary>
    public static bool EndsAtDevices(CrushMap crush, Pool pool) =>
        crush.FindRule(pool.RuleId) is { EndsAtDevices: true };

    /// <exception cref="ArgumentException">The rule ends at buckets, or places nothing.</exception>
    public static void CheckEnd(CrushMap crush, Pool pool)
    {
        if (EndsAtDevices(crush, pool))
            return;
        string name = crush.RuleNames[pool.RuleId] is { } known ? $"{pool.RuleId} ('{known}')" : $"{pool.RuleId}";
        throw new ArgumentException(
            $"Rule {name} does not end at devices, and data is placed on devices only. Its last step before 'emit' "
            + "must be a 'chooseleaf', or a 'choose' of the type of devices.",
            nameof(pool));
    }
}
