using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Locates the groups of one map for one number of replicas. It returns the same as <see cref="OsdMap"/>, which serves
/// only one thread. This one serves any number of threads, and allocates nothing.
/// </summary>
internal sealed class GroupLocator
{
    private readonly PlacementMap _map;
    private readonly ScratchPool _scratches;

    public GroupLocator(PlacementMap map, int replicas)
    {
        _map = map;
        Mapper = new CrushMapper(map.Crush, map.Pool.RuleId, replicas, new MapperOptions
        {
            Reweights = map.Reweights,
            WeightSet = map.Crush.WeightSetFor(map.Pool.Id),
        });
        _scratches = new ScratchPool(Mapper);
    }

    public CrushMapper Mapper { get; }

    /// <summary>Writes the devices that the rule chooses; returns how many there are.</summary>
    public int Map(uint group, Span<int> devices)
    {
        MapperScratch scratch = _scratches.Rent();
        int count = Mapper.Map(_map.Pool.InputOf(group), devices, scratch);
        _scratches.Return(scratch);
        return count;
    }

    /// <summary>
    /// Applies the exchanges of a group to the devices that the rule has chosen, as <see cref="OsdMap.Place"/> does. An
    /// exchange has no effect if its target is out, or is one of the devices already.
    /// </summary>
    public void Exchange(uint group, Span<int> devices)
    {
        if (!_map.Exchanges.TryGetValue(group, out IReadOnlyList<(int From, int To)>? exchanges))
            return;
        for (int i = 0; i < exchanges.Count; i++) // An enumerator would be allocated.
            TryExchange(exchanges[i], devices);
    }

    /// <summary>Applies one exchange. Returns whether it has had an effect.</summary>
    public bool TryExchange((int From, int To) exchange, Span<int> devices)
    {
        int index = devices.IndexOf(exchange.From);
        if (index < 0 || devices.Contains(exchange.To) || _map.EffectiveReweight(exchange.To) == Reweight.Out)
            return false;
        devices[index] = exchange.To;
        return true;
    }

    /// <summary>Writes the devices to which the group's data belongs, up or down.</summary>
    public int Target(uint group, Span<int> devices)
    {
        int count = Map(group, devices);
        Exchange(group, devices[..count]);
        return count;
    }

    /// <summary>
    /// Keeps working memory of the mapper for any number of threads. It uses no lock, and allocates only for the first
    /// calls.
    /// </summary>
    private sealed class ScratchPool(CrushMapper mapper)
    {
        private readonly MapperScratch?[] _slots = new MapperScratch?[2 * Environment.ProcessorCount];

        public MapperScratch Rent()
        {
            for (int i = 0; i < _slots.Length; i++)
            {
                if (Volatile.Read(ref _slots[i]) is not null
                    && Interlocked.Exchange(ref _slots[i], null) is { } scratch)
                    return scratch;
            }

            return mapper.CreateScratch();
        }

        /// <summary>Takes a scratch back. If all slots are full, it is left to the garbage collector.</summary>
        public void Return(MapperScratch scratch)
        {
            for (int i = 0; i < _slots.Length; i++)
            {
                if (Interlocked.CompareExchange(ref _slots[i], scratch, null) is null)
                    return;
            }
        }
    }
}
