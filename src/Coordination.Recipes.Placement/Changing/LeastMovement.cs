using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Makes a change of the map move as little data as possible. CRUSH moves more than necessary if a weight changes below
/// the root, as it draws the share of every level above anew: a host that is added to one of ten racks moves 1.7 times
/// its share. The idea: each device keeps its load, plus or minus the change of its share. Every replica stays if it
/// still may. One that may not goes to the allowed device that lacks most. Then devices that still lack replicas
/// receive them from devices with too many. So only two kinds of replicas move: those that have lost their place, and
/// those that growing devices must receive. The load stays as balanced as it was. The differences from CRUSH's own
/// choice are kept as exchanges. In an erasure-coded pool each replica also keeps its position.
/// </summary>
internal sealed class LeastMovement
{
    /// <summary>A device that lacks less than half a replica lacks none.</summary>
    private const double LeastLack = 0.5;

    private readonly RuleTargets _targets;

    // The replicas that each device lacks; negative if it has too many.
    private readonly Dictionary<int, double> _lacks;

    // The devices that lack most come first. Entries may be out of date.
    private readonly PriorityQueue<int, double> _lacking = new();
    private readonly List<int> _passedOver = [];

    private LeastMovement(PlacementMap before, PlacementMap after, RuleTargets targets, GroupTable old)
    {
        _targets = targets;
        SortedDictionary<int, long> loads = old.Loads();
        IReadOnlyDictionary<int, double> becomes = targets.Targets((int)after.Pool.PgNum, after.Pool.Size);
        IReadOnlyDictionary<int, double> was =
            RuleTargets.Of(before.Crush, before.Pool.RuleId, before.Reweights) is { Weights.Count: > 0 } known
                ? known.Targets((int)before.Pool.PgNum, before.Pool.Size) : becomes;
        _lacks = becomes.ToDictionary(
            one => one.Key,
            one => loads.GetValueOrDefault(one.Key) + one.Value - was.GetValueOrDefault(one.Key));
    }

    /// <exception cref="ArgumentException">
    /// The number of groups or replicas changes, or the rule has no single failure domain.
    /// </exception>
    public static PlacementMap Pin(PlacementMap before, PlacementMap after)
    {
        if (before.Pool.PgNum != after.Pool.PgNum || before.Pool.Size != after.Pool.Size)
        {
            throw new ArgumentException(
                "Groups can be kept where they are only while their number and their replicas stay.", nameof(after));
        }

        RuleTargets targets = RuleTargets.Of(after.Crush, after.Pool.RuleId, after.Reweights)
            ?? throw new ArgumentException($"Rule {after.Pool.RuleId} has no single failure domain.", nameof(after));
        PlacementMap bare = after.WithoutExchanges();
        var old = new GroupTable(before, after.Pool.Size);
        var movement = new LeastMovement(before, after, targets, old);
        List<int>[] wanted = movement.Place(old, after.Pool.Size);
        movement.Level(wanted);
        var drawn = new GroupTable(bare, after.Pool.Size);
        int[] devices = [.. targets.Weights.Keys];
        Dictionary<uint, IReadOnlyList<(int From, int To)>> pins = [];
        for (uint group = 0; group < drawn.Groups; group++)
        {
            (int, int)[] exchanges =
                ExchangesFor(after.Pool, group, [.. drawn.Of(group)], wanted[group], old.Of(group), devices);
            if (exchanges.Length > 0)
                pins[group] = exchanges;
        }

        return bare.WithExchanges(pins);
    }

    /// <summary>Returns the exchanges that give a group the wanted devices.</summary>
    /// <param name="pool">The pool.</param>
    /// <param name="group">The number of the group.</param>
    /// <param name="draws">The devices that the rule chooses.</param>
    /// <param name="wanted">The wanted devices.</param>
    /// <param name="was">The devices that the group has had, in their positions.</param>
    /// <param name="spares">See <see cref="ExchangePath"/>.</param>
    public static (int From, int To)[] ExchangesFor(
        Pool pool, uint group, int[] draws, List<int> wanted, ReadOnlySpan<int> was, int[] spares) =>
        pool.IsErasureCoded
            ? [.. ExchangePath.Between(draws, Arrange(wanted, was, draws), spares, group)]
            : [.. draws.Except(wanted).Zip(wanted.Except(draws))];

    /// <summary>The exchanges of a plan, by group.</summary>
    public static Dictionary<uint, IReadOnlyList<(int From, int To)>> Exchanges(BalancePlan plan) =>
        plan.UpmapItems.ToDictionary(all => all.Key.Number, all => all.Value);

    /// <summary>
    /// Returns the devices of a group that may stay: they still get data, and no two are in one failure domain.
    /// </summary>
    public static List<int> Staying(ReadOnlySpan<int> was, RuleTargets targets)
    {
        List<int> staying = [];
        foreach (int device in was)
        {
            if (targets.Weights.ContainsKey(device)
                && !staying.Exists(other => targets.DomainOf(other) == targets.DomainOf(device)))
                staying.Add(device);
        }

        return staying;
    }

    /// <summary>
    /// Gives each device of a group a position: the one that it had, or else the one that the rule has drawn for it, or
    /// else any free one.
    /// </summary>
    private static int[] Arrange(List<int> devices, ReadOnlySpan<int> was, int[] draws)
    {
        var places = new int[draws.Length];
        Array.Fill(places, CrushItem.None);
        List<int> left = [.. devices];
        for (int position = 0; position < Math.Min(was.Length, places.Length); position++)
        {
            if (left.Remove(was[position]))
                places[position] = was[position];
        }

        for (int position = 0; position < places.Length; position++)
        {
            if (places[position] == CrushItem.None && left.Remove(draws[position]))
                places[position] = draws[position];
        }

        foreach (int device in left)
        {
            int free = Array.IndexOf(places, CrushItem.None);
            if (free >= 0)
                places[free] = device;
        }

        return places;
    }

    /// <summary>Leaves every replica that may stay, and finds a place for the others.</summary>
    private List<int>[] Place(GroupTable before, int replicas)
    {
        var places = new List<int>[before.Groups];
        for (uint group = 0; group < before.Groups; group++)
        {
            places[group] = Staying(before.Of(group), _targets);
            foreach (int device in places[group])
                _lacks[device]--;
        }

        foreach ((int device, double lack) in _lacks)
            _lacking.Enqueue(device, -lack);
        foreach (List<int> place in places)
        {
            while (place.Count < replicas && TryTake(place, double.NegativeInfinity, out int device))
                place.Add(device);
        }

        return places;
    }

    /// <summary>
    /// Moves replicas from devices with too many to devices that lack some, as long as that brings both nearer to their
    /// targets. The sum of squares falls with every move, so this ends.
    /// </summary>
    private void Level(List<int>[] places)
    {
        for (bool hasMoved = true; hasMoved;)
        {
            hasMoved = false;
            foreach (List<int> place in places)
            {
                if (place.Count == 0)
                    continue;
                int donor = place.MinBy(device => _lacks[device]);
                int index = place.IndexOf(donor);
                place.RemoveAt(index);
                bool isTaken = TryTake(place, Math.Max(LeastLack, _lacks[donor] + 1), out int device);
                place.Insert(index, isTaken ? device : donor);
                if (!isTaken)
                    continue;
                _lacks[donor]++;
                hasMoved = true;
            }
        }
    }

    /// <summary>
    /// Takes the device that lacks most, if it lacks more than a number and the group has no device in its failure
    /// domain.
    /// </summary>
    private bool TryTake(List<int> place, double moreThan, out int found)
    {
        found = -1;
        while (found < 0 && _lacking.TryPeek(out int device, out double priority) && -priority > moreThan)
        {
            _lacking.Dequeue();
            double lack = _lacks[device];
            if (lack < -priority)
                _lacking.Enqueue(device, -lack); // It has received something since.
            else if (place.Exists(other => _targets.DomainOf(other) == _targets.DomainOf(device)))
                _passedOver.Add(device);
            else
                found = device;
        }

        if (found >= 0)
            _lacking.Enqueue(found, -(--_lacks[found]));
        foreach (int device in _passedOver)
            _lacking.Enqueue(device, -_lacks[device]);
        _passedOver.Clear();
        return found >= 0;
    }
}
