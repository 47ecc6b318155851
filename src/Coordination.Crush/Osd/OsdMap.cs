namespace Coordination.Crush;

/// <summary>
/// Finds the devices of placement groups and objects as a Ceph cluster does. It has the CRUSH map, the pools, the
/// states of the devices and the exceptions for single groups. Use it from one thread at a time.
/// </summary>
/// <example><code>
/// var cluster = new OsdMap(map);
/// for (int device = 0; device &lt; map.MaxDevices; device++)
///     cluster[device] = DeviceState.Healthy;
/// cluster.Pools.Add(1, new Pool { Id = 1, Size = 2, PgNum = 128, PgpNum = 128 });
/// GroupPlacement placement = cluster.Place(cluster.Pools[1].GroupOf("picture-17"u8));
/// </code></example>
public sealed class OsdMap
{
    private readonly Dictionary<Pool, (CrushMapper Mapper, MapperScratch Scratch)> _mappers = [];
    private readonly List<DeviceState> _devices = [];

    /// <param name="crush">The hierarchy and the rules.</param>
    public OsdMap(CrushMap crush)
    {
        ArgumentNullException.ThrowIfNull(crush);
        Crush = crush;
    }

    /// <summary>The hierarchy and the rules.</summary>
    public CrushMap Crush { get; }

    /// <summary>The pools by id.</summary>
    public SortedDictionary<long, Pool> Pools { get; } = [];

    /// <summary>Complete placements that replace those of the rule, by group.</summary>
    public Dictionary<PlacementGroupId, IReadOnlyList<int>> Upmaps { get; } = [];

    /// <summary>Exchanges of single devices in the placements of the rule, by group.</summary>
    public Dictionary<PlacementGroupId, IReadOnlyList<(int From, int To)>> UpmapItems { get; } = [];

    /// <summary>
    /// The primary of single groups in replicated pools (<c>pg_upmap_primaries</c>, Ceph 18). It changes places with
    /// the group's first device. An entry is ignored if the device is not in the group, does not exist or is out.
    /// </summary>
    public Dictionary<PlacementGroupId, int> UpmapPrimaries { get; } = [];

    /// <summary>
    /// The number of data chunks of each erasure-coded pool with <c>allow_ec_optimizations</c> (Ceph 20), by pool. In
    /// these pools only the devices of the first data chunk and of the coding chunks can be primary, and temporary
    /// placements list them first. Without a temporary placement the first device that is up is returned as primary,
    /// though the cluster may not let it serve.
    /// </summary>
    public Dictionary<long, int> OptimizedPools { get; } = [];

    /// <summary>The devices that serve a group while its data moves.</summary>
    public Dictionary<PlacementGroupId, IReadOnlyList<int>> TemporaryPlacements { get; } = [];

    /// <summary>The primary of a group while its data moves.</summary>
    public Dictionary<PlacementGroupId, int> TemporaryPrimaries { get; } = [];

    /// <summary>The state of a device. A device whose state was never set does not exist.</summary>
    public DeviceState this[int device]
    {
        get => (uint)device < (uint)_devices.Count ? _devices[device] : default;
        set
        {
            ArgumentOutOfRangeException.ThrowIfNegative(device);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(device, CrushLimits.MaxDeviceId);
            while (_devices.Count <= device)
                _devices.Add(default);
            _devices[device] = value;
            _mappers.Clear();
        }
    }

    /// <summary>Finds the devices of a placement group.</summary>
    /// <exception cref="KeyNotFoundException">The pool does not exist.</exception>
    public GroupPlacement Place(PlacementGroupId id)
    {
        Pool pool = Pools[id.Pool];
        uint input = pool.InputOf(id.Number);
        List<int> raw = Raw(pool, input);
        List<int> up = [.. raw];
        if (TryApplyUpmaps(id, up) && !pool.IsErasureCoded && UpmapPrimaries.TryGetValue(id, out int first))
            PutFirst(up, first);
        LeaveOut(up, pool, device => this[device] is not { Exists: true, IsUp: true });
        int upPrimary = ChoosePrimary(up, pool, input);

        IReadOnlyList<int> acting = up;
        int actingPrimary = upPrimary;
        List<int> temporary = [.. TemporaryPlacements.GetValueOrDefault(id, [])];
        LeaveOut(temporary, pool, device => this[device] is not { Exists: true, IsUp: true });
        if (temporary.Count > 0)
        {
            actingPrimary = FirstDevice(temporary);
            acting = pool.IsErasureCoded && OptimizedPools.TryGetValue(pool.Id, out int dataChunks)
                ? OptimizedChunks.ByPosition(temporary, dataChunks)
                : temporary;
        }

        actingPrimary = TemporaryPrimaries.GetValueOrDefault(id, actingPrimary);
        return new GroupPlacement(raw, FirstDevice(raw), up, upPrimary, acting, actingPrimary);
    }

    /// <summary>Reweight of every device, by id.</summary>
    internal uint[] Reweights() => [.. _devices.Select(d => d.Exists ? d.Reweight : 0)];

    /// <summary>The devices that the rule chooses, without those that do not exist.</summary>
    internal int[] RawOf(PlacementGroupId id)
    {
        Pool pool = Pools[id.Pool];
        return [.. Raw(pool, pool.InputOf(id.Number))];
    }

    /// <summary>The devices that the exchanges of a group start from; null if its exchanges have no effect.</summary>
    internal int[]? BeforeExchanges(PlacementGroupId id, int[] raw)
    {
        if (!Upmaps.TryGetValue(id, out var whole))
            return raw;
        return whole.Any(IsOut) ? null : [.. whole];
    }

    internal int[] WithUpmaps(PlacementGroupId id, int[] raw)
    {
        List<int> devices = [.. raw];
        TryApplyUpmaps(id, devices);
        return [.. devices];
    }

    private List<int> Raw(Pool pool, uint input)
    {
        if (!_mappers.TryGetValue(pool, out var mapping))
        {
            var mapper = new CrushMapper(Crush, pool.RuleId, pool.Size, new MapperOptions
            {
                Reweights = [.. _devices.Select(d => d.Reweight)],
                WeightSet = Crush.WeightSetFor(pool.Id),
            });
            _mappers[pool] = mapping = (mapper, mapper.CreateScratch());
        }
        var results = new int[pool.Size];
        int count = mapping.Mapper.Map(input, results, mapping.Scratch);
        List<int> raw = [.. results.AsSpan(0, count)];
        LeaveOut(raw, pool, device => !this[device].Exists);
        return raw;
    }

    private bool TryApplyUpmaps(PlacementGroupId id, List<int> devices)
    {
        if (Upmaps.TryGetValue(id, out var whole))
        {
            // One device that is out makes the whole exception void, and all others of the group with it.
            if (whole.Any(IsOut))
                return false;
            devices.Clear();
            devices.AddRange(whole);
        }
        foreach (var (from, to) in UpmapItems.GetValueOrDefault(id, []))
        {
            int index = devices.IndexOf(from);
            if (index >= 0 && !devices.Contains(to) && !IsOut(to))
                devices[index] = to;
        }

        return true;
    }

    private void PutFirst(List<int> devices, int first)
    {
        int index = devices.IndexOf(first);
        if (index > 0 && this[first].Exists && !IsOut(first))
            (devices[0], devices[index]) = (devices[index], devices[0]);
    }

    private bool IsOut(int device) => (uint)device < (uint)_devices.Count && _devices[device].Reweight == 0;

    private static void LeaveOut(List<int> devices, Pool pool, Predicate<int> missing)
    {
        if (!pool.IsErasureCoded)
        {
            devices.RemoveAll(missing);
            return;
        }
        for (int i = 0; i < devices.Count; i++)
        {
            if (missing(devices[i]))
                devices[i] = CrushItem.None;
        }
    }

    /// <summary>
    /// Devices of little affinity pass the role on; in a replicated pool the primary moves to the front.
    /// </summary>
    private int ChoosePrimary(List<int> up, Pool pool, uint input)
    {
        if (!up.Any(device => device != CrushItem.None && this[device].PrimaryAffinity != DeviceState.FullAffinity))
            return FirstDevice(up);

        int primary = up.FindIndex(device => device != CrushItem.None && Accepts(device, input));
        if (primary < 0)
            primary = up.FindIndex(device => device != CrushItem.None);
        if (primary < 0)
            return -1;
        int chosen = up[primary];
        if (!pool.IsErasureCoded)
        {
            up.RemoveAt(primary);
            up.Insert(0, chosen);
        }
        return chosen;
    }

    private bool Accepts(int device, uint input)
    {
        uint affinity = this[device].PrimaryAffinity;
        return affinity >= DeviceState.FullAffinity || CrushHash.Hash(input, (uint)device) >> 16 < affinity;
    }

    private static int FirstDevice(List<int> devices)
    {
        int index = devices.FindIndex(device => device != CrushItem.None);
        return index < 0 ? -1 : devices[index];
    }
}
