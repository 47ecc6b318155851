using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Exchanges are made for the devices that the rule draws. After a change it may draw others. Then an exchange can put
/// a second replica into a failure domain, or one on a device that is to be emptied. Ceph's monitors drop such
/// exchanges (<c>OSDMap::check_pg_upmaps</c>). Here the group gets new ones, so that its other replicas stay.
/// </summary>
internal sealed class StaleExchanges
{
    private readonly PlacementMap _before;
    private readonly PlacementMap _after;
    private readonly RuleTargets _targets;
    private readonly int[] _spares;

    private StaleExchanges(PlacementMap before, PlacementMap after, RuleTargets targets) =>
        (_before, _after, _targets, _spares) = (before, after, targets, [.. targets.Weights.Keys]);

    /// <summary>The changed map as it will be when all devices are back.</summary>
    private PlacementMap Whole => field ??= _after.WithAllIn();

    private RuleTargets WholeTargets => field ??= TargetsOf(Whole)!; // Not null: its rule is that of the changed map.

    /// <summary>Returns the changed map with exchanges that keep its rule, if that has one failure domain.</summary>
    public static PlacementMap Mend(PlacementMap before, PlacementMap after) =>
        after.Exchanges.Count > 0 && TargetsOf(after) is { } targets
            ? new StaleExchanges(before, after, targets).Mend()
            : after;

    /// <summary>Makes a change of many steps, and looks at the exchanges only after the last.</summary>
    public static PlacementMap MendAfter(PlacementMap before, Func<PlacementMap, PlacementMap> change) =>
        before.Exchanges.Count == 0
            ? change(before)
            : Mend(before, change(before.WithoutExchanges()).WithExchanges(before.Exchanges));

    private static RuleTargets? TargetsOf(PlacementMap map) =>
        RuleTargets.Of(map.Crush, map.Pool.RuleId, map.Reweights);

    private static int[] DrawsOf(PlacementMap map, uint group)
    {
        var devices = new int[map.Pool.Size];
        return devices[..map.Locator(devices.Length).Map(group, devices)];
    }

    /// <summary>Applies exchanges to devices. Returns those that have had an effect.</summary>
    private static List<(int From, int To)> Apply(
        PlacementMap map, IEnumerable<(int From, int To)> exchanges, int[] devices) =>
        [.. exchanges.Where(exchange => map.Locator(map.Pool.Size).TryExchange(exchange, devices))];

    private static bool KeepsRule(ReadOnlySpan<int> devices, RuleTargets targets) =>
        LeastMovement.Staying(devices, targets).Count == devices.Length - devices.Count(CrushItem.None);

    private PlacementMap Mend()
    {
        Dictionary<uint, IReadOnlyList<(int From, int To)>>? mended = null;
        foreach (uint group in _after.Exchanges.Keys)
        {
            int[] draws = DrawsOf(_after, group), exchanged = [.. draws];
            _after.Locator(_after.Pool.Size).Exchange(group, exchanged);
            if (KeepsRule(exchanged, _targets) || !KeepsRule(draws, _targets))
                continue;

            var was = new int[_before.Pool.Size];
            was = was[.._before.Target(group, was)];
            mended ??= new(_after.Exchanges);
            mended[group] = TryExtend(group, draws, was) ?? Exchange(group, draws, [.. was, .. draws], was);
        }

        return mended is null ? _after : _after.WithExchanges(mended);
    }

    /// <summary>
    /// Adds exchanges that act only while devices are out. When these return, they get their old groups, and the map is
    /// as balanced as it was. Returns null if that is not possible, as after a lasting change.
    /// </summary>
    private (int From, int To)[]? TryExtend(uint group, int[] draws, int[] was)
    {
        int[] home = DrawsOf(Whole, group);
        List<(int From, int To)> lasting = Apply(Whole, _after.Exchanges[group], home); // Drops earlier additions.
        if (!KeepsRule(home, WholeTargets))
            return null;

        // A device that the group has in the whole map keeps its position, so no added exchange begins there.
        int[] present = [.. draws];
        Apply(_after, lasting, present);
        int[] atHome = [.. present.Intersect(home)];
        int[] positions = [.. present.Select((device, at) =>
            atHome.Contains(device) || at >= was.Length || atHome.Contains(was[at]) ? device : was[at])];
        (int From, int To)[] added = Exchange(group, present, [.. atHome, .. was, .. draws], positions);
        return Apply(Whole, added, home).Count == 0 ? [.. lasting, .. added] : null;
    }

    /// <summary>Returns the exchanges from some devices to the first candidates that keep the rule.</summary>
    private (int From, int To)[] Exchange(uint group, int[] devices, int[] candidates, int[] positions)
    {
        List<int> wanted = [.. LeastMovement.Staying(candidates, _targets).Take(devices.Length)];
        return LeastMovement.ExchangesFor(_after.Pool, group, devices, wanted, positions, _spares);
    }
}
