using Coordination.Recipes.Pooling.Accounts;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Decides when the direct claims of this process pause for the allocator. They could overtake a far one for ever. But
/// an allocator may be stuck, so a pause that does not help is not repeated soon.
/// </summary>
internal sealed class DirectPause(TimeProvider clock)
{
    // Without competing writes, an allocator answers within this time.
    private static readonly TimeSpan Overdue = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BetweenLongest = TimeSpan.FromSeconds(10);

    private long? _begunAt;

    /// <summary>Notes the age of the claims, and begins or ends a pause. Returns whether there is one now.</summary>
    /// <param name="asks">The claims in the tree that wait for the allocator.</param>
    public bool Advance(IEnumerable<SliceEntry> asks)
    {
        long now = clock.GetTimestamp();
        bool isOverdue = false;
        foreach (SliceEntry ask in asks)
        {
            TimeSpan age = clock.GetElapsedTime(ask.SeenAt ??= now, now);
            isOverdue |= age >= Overdue && age < PoolClaims.Patience;
        }

        TimeSpan lasted = clock.GetElapsedTime(_begunAt ?? now, now);
        if (lasted >= Longest && lasted < BetweenLongest)
            return false;
        if (!isOverdue || lasted >= Longest)
            _begunAt = null;
        if (isOverdue)
            _begunAt ??= now;
        return isOverdue;
    }
}
