using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Exchanges are made for the devices that the rule draws. After a change it may draw others. Then an exchange can put
/// a second replica into a failure domain, or one on a device that is to be emptied. Ceph's monitors drop such
/// exchanges (<c>OSDMap::check_pg_upmaps</c>). Here the group gets new ones, so that its other replicas stay.
/// </summary>
internal static class StaleExchanges
{
    /// <summary>Returns the changed map with exchanges that keep its rule, if that has one failure domain.</summary>
    public static PlacementMap Mend(PlacementMap before, PlacementMap after)
    {
        if (after.Exchanges.Count == 0
            || RuleTargets.Of(after.Crush, after.Pool.RuleId, after.Reweights) is not { } targets)
            return after;
        GroupLocator locator = after.Locator(after.Pool.Size);
        int[] spares = [.. targets.Weights.Keys];
        var devices = new int[Math.Max(before.Pool.Size, after.Pool.Size)];
        Dictionary<uint, IReadOnlyList<(int From, int To)>>? mended = null;
        foreach (uint group in after.Exchanges.Keys)
        {
            int[] draws = devices[..locator.Map(group, devices.AsSpan(0, after.Pool.Size))];
            Span<int> exchanged = devices.AsSpan(0, draws.Length);
            locator.Exchange(group, exchanged);
            if (KeepsRule(exchanged, targets) || !KeepsRule(draws, targets))
                continue;

            int[] was = devices[..before.Target(group, devices.AsSpan(0, before.Pool.Size))];
            List<int> wanted = [.. LeastMovement.Staying([.. was, .. draws], targets).Take(draws.Length)];
            mended ??= new(after.Exchanges);
            mended[group] = LeastMovement.ExchangesFor(after.Pool, group, draws, wanted, was, spares);
        }

        return mended is null ? after : after.WithExchanges(mended);
    }

    /// <summary>Makes a change of many steps, and looks at the exchanges only after the last.</summary>
    public static PlacementMap MendAfter(PlacementMap before, Func<PlacementMap, PlacementMap> change) =>
        before.Exchanges.Count == 0
            ? change(before)
            : Mend(before, change(before.WithoutExchanges()).WithExchanges(before.Exchanges));

    private static bool KeepsRule(ReadOnlySpan<int> devices, RuleTargets targets) =>
        LeastMovement.Staying(devices, targets).Count == devices.Length - devices.Count(CrushItem.None);
}
