using Coordination.Vrrp;

namespace Coordination.Recipes.VirtualIp.Tracking;

/// <summary>What the checks of a virtual IP say together: how much this process wants to own the address.</summary>
/// <param name="Priority">The priority, changed by the checks; 0 if this process must not own the address.</param>
/// <param name="Fault">Why it must not; null if it may.</param>
internal readonly record struct Fitness(int Priority, string? Fault)
{
    /// <summary>
    /// Whether the application gives the address up on purpose. Then a successor gets the time to take it over.
    /// </summary>
    public bool IsPlanned { get; init; }

    /// <param name="priority">The priority before the checks change it.</param>
    /// <param name="checks">The newest status of each check.</param>
    /// <param name="usesTree">Whether an election decides. Only VRRP exempts the priority 255 from weights.</param>
    public static Fitness Of(int priority, IReadOnlyList<CheckStatus> checks, bool usesTree = false)
    {
        TrackedCondition[] conditions = [.. checks.Select(static check => check.Condition)];
        int effective = EffectivePriority.Of(priority, conditions);
        if (usesTree && effective == VrrpLimits.OwnerPriority)
        {
            long change = conditions.Sum(static one => (one.Weight > 0) == one.IsMet ? one.Weight : 0L);
            effective = (int)Math.Clamp(priority + change, 1, priority);
        }

        if (effective > 0)
            return new Fitness(effective, null);
        CheckStatus failed = checks.First(static check => check.Condition is { Weight: 0, IsMet: false });
        return new Fitness(0, Describe(failed));
    }

    private static string Describe(CheckStatus check)
    {
        if (check.IsUp is null)
            return $"'{check.Name}' has no result yet";
        if (check.Value is { } value)
            return $"'{check.Name}' is {value}";
        return check.Reason is { } reason ? $"'{check.Name}' fails: {reason}" : $"'{check.Name}' fails";
    }
}
