using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>A table of the devices to which each group of a map belongs.</summary>
internal sealed class GroupTable
{
    private readonly int[] _devices;
    private readonly int[] _counts;
    private readonly int _replicas;

    public GroupTable(PlacementMap map, int replicas)
    {
        GroupLocator locator = map.Locator(replicas); // It checks the number before anything is allocated.
        _replicas = replicas;
        var groups = (int)map.Pool.PgNum;
        var inputs = new uint[groups];
        for (int group = 0; group < groups; group++)
            inputs[group] = map.Pool.InputOf((uint)group);
        _devices = new int[checked(groups * replicas)];
        _counts = new int[groups];
        locator.Mapper.MapAll(inputs, _devices, _counts);
        Groups = map.Pool.PgNum;
        foreach (uint group in map.Exchanges.Keys)
            locator.Exchange(group, Of(group));
    }

    public uint Groups { get; }

    /// <summary>Returns the devices of a group, with holes.</summary>
    public Span<int> Of(uint group) => _devices.AsSpan((int)group * _replicas, _counts[group]);

    /// <summary>Counts the replicas on each device.</summary>
    public SortedDictionary<int, long> Loads()
    {
        SortedDictionary<int, long> loads = [];
        for (uint group = 0; group < Groups; group++)
        {
            foreach (int device in Of(group))
            {
                if (device != CrushItem.None)
                    loads[device] = loads.GetValueOrDefault(device) + 1;
            }
        }

        return loads;
    }
}
