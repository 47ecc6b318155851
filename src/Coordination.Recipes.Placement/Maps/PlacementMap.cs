using System.Collections.Concurrent;
using System.Text;
using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// The map that decides where data belongs: the CRUSH map, the pool, the standing of devices, and exceptions for single
/// groups. The placement's znode holds it. It is immutable and serves any number of threads; each change makes another
/// map.
/// </summary>
public sealed class PlacementMap
{
    private readonly ConcurrentDictionary<int, GroupLocator> _locators = [];
    private readonly SortedDictionary<int, DeviceStatus> _statuses;
    private readonly uint[] _reweights;

    /// <summary>Makes a map with all devices in and without exceptions.</summary>
    /// <param name="crush">The hierarchy and the rules.</param>
    /// <param name="pool">
    /// The pool: how keys become groups, and which rule places these. A map and a pool of Ceph place data here exactly
    /// as they do there.
    /// </param>
    /// <exception cref="ArgumentException">The pool does not fit the map; the message says why.</exception>
    public PlacementMap(CrushMap crush, Pool pool)
        : this(crush, pool, [], NoExchanges, NoActing, [])
    {
    }

    internal PlacementMap(
        CrushMap crush,
        Pool pool,
        SortedDictionary<int, DeviceStatus> statuses,
        SortedDictionary<uint, IReadOnlyList<(int From, int To)>> exchanges,
        SortedDictionary<uint, IReadOnlyList<int>> acting,
        IReadOnlyList<ChangeId> changes)
    {
        ArgumentNullException.ThrowIfNull(crush);
        ArgumentNullException.ThrowIfNull(pool);
        PoolRules.Check(crush, pool);
        Crush = crush;
        Pool = pool;
        Devices = DeviceIds(crush);
        var held = new HashSet<int>(Devices);
        _statuses = Kept(statuses, (id, status) => status != DeviceStatus.Usual && held.Contains(id));
        Exchanges = Kept(exchanges, (group, list) => list.Count > 0 && group < pool.PgNum);
        Acting = Kept(acting, (group, list) => list.Count > 0 && group < pool.PgNum);
        Changes = changes;
        _reweights = new uint[crush.MaxDevices]; // An id that no bucket holds is out: exchanges to it are void.
        foreach (int device in Devices)
            _reweights[device] = StatusOf(device).EffectiveReweight;
    }

    /// <summary>The hierarchy and the rules.</summary>
    public CrushMap Crush { get; }

    /// <summary>The pool: how keys become groups, how many replicas groups have, and which rule places them.</summary>
    public Pool Pool { get; }

    /// <summary>The ids of all devices in the hierarchy, ascending.</summary>
    public IReadOnlyList<int> Devices { get; }

    /// <summary>The status of each device that is not simply in with all of its data, by ascending id.</summary>
    public IReadOnlyDictionary<int, DeviceStatus> Statuses => _statuses;

    /// <summary>
    /// Exchanges of single devices (from, to) that apply after the rule, by group. They keep a placement balanced or
    /// pinned (Ceph's <c>pg-upmap-items</c>). A change of the hierarchy, the pool or a status corrects those that then
    /// break a rule of the form "take, choose(leaf), emit".
    /// </summary>
    public IReadOnlyDictionary<uint, IReadOnlyList<(int From, int To)>> Exchanges { get; }

    /// <summary>
    /// The devices that serve a group while its data moves, by group (Ceph's <c>pg_temp</c>). The first is the primary.
    /// </summary>
    public IReadOnlyDictionary<uint, IReadOnlyList<int>> Acting { get; }

    /// <summary>The newest changes, oldest first, at most <see cref="PlacementLimits.RememberedChanges"/>.</summary>
    internal IReadOnlyList<ChangeId> Changes { get; }

    /// <summary>The reweight of each device by id, as the mapper takes it.</summary>
    internal IReadOnlyList<uint> Reweights => _reweights;

    private static SortedDictionary<uint, IReadOnlyList<(int From, int To)>> NoExchanges => [];

    private static SortedDictionary<uint, IReadOnlyList<int>> NoActing => [];

    /// <summary>Makes a map for replicated data.</summary>
    /// <remarks>
    /// If a device is down, the later ones move up, whatever the rule is. For erasure-coded data, pass the constructor
    /// a pool with <see cref="Pool.IsErasureCoded"/>.
    /// </remarks>
    /// <param name="crush">The hierarchy and the rules.</param>
    /// <param name="rule">The name of the rule that places the groups.</param>
    /// <param name="groups">
    /// The number of placement groups. Keys are spread over them, and data moves by group. Take about 100 times the
    /// number of devices, divided by the number of replicas. A power of two spreads keys evenly.
    /// </param>
    /// <param name="replicas">The number of replicas of each key, unless a call asks for another; 3 by default.</param>
    /// <exception cref="ArgumentException">There is no such rule, or a number is out of range.</exception>
    public static PlacementMap Create(CrushMap crush, string rule, uint groups, int replicas = 3)
    {
        ArgumentNullException.ThrowIfNull(crush);
        ArgumentNullException.ThrowIfNull(rule);
        if (!crush.TryGetRuleId(rule, out int ruleId))
            throw new ArgumentException($"The map has no rule '{rule}'.", nameof(rule));
        return new PlacementMap(
            crush, new Pool { Id = 1, RuleId = ruleId, PgNum = groups, PgpNum = groups, Size = replicas });
    }

    /// <summary>Returns the status of a device; <see cref="DeviceStatus.Usual"/> if the map has none.</summary>
    public DeviceStatus StatusOf(int device) => _statuses.GetValueOrDefault(device, DeviceStatus.Usual);

    /// <summary>Returns the group of a key.</summary>
    /// <param name="key">Any text. Its UTF-8 is hashed.</param>
    public uint GroupOf(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        const int OnStack = 512;
        int most = Encoding.UTF8.GetMaxByteCount(key.Length);
        Span<byte> bytes = most <= OnStack ? stackalloc byte[OnStack] : new byte[most];
        return GroupOf(bytes[..Encoding.UTF8.GetBytes(key, bytes)]);
    }

    /// <summary>Returns the group of a key, as <see cref="Pool.GroupOf"/> does, without allocating.</summary>
    public uint GroupOf(ReadOnlySpan<byte> key)
    {
        uint hash = Pool.ObjectHash == ObjectHash.Linux ? ObjectNameHash.Linux(key) : ObjectNameHash.Rjenkins(key);
        return Pool.StableModulo(hash, Pool.PgNum);
    }

    /// <summary>Writes the devices to which a group's data belongs, up or down. Data moves when they change.</summary>
    /// <param name="group">The number of the group, below <see cref="Pool.PgNum"/>.</param>
    /// <param name="devices">
    /// Receives the devices. Its length is the number of replicas. Holes of an erasure-coded pool are
    /// <see cref="CrushItem.None"/>.
    /// </param>
    /// <returns>How many entries were written.</returns>
    public int Target(uint group, Span<int> devices)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(group, Pool.PgNum);
        return Locator(devices.Length).Target(group, devices);
    }

    /// <summary>Returns the map with another hierarchy, without the statuses of devices that this lacks.</summary>
    public PlacementMap With(CrushMap crush) => StaleExchanges.Mend(this, Copy(crush: crush));

    /// <summary>Returns the map with an edited hierarchy.</summary>
    /// <param name="edit">The change. If it is refused, it throws a <see cref="CrushEditException"/>.</param>
    public PlacementMap Edit(Func<CrushMapEditor, CrushMapEditor> edit)
    {
        ArgumentNullException.ThrowIfNull(edit);
        return With(edit(Crush.Edit()).ToMap());
    }

    /// <summary>Returns the map with another pool.</summary>
    /// <exception cref="ArgumentException">
    /// The pool does not fit the map, or its rule does not end at devices, as that of this map does.
    /// </exception>
    public PlacementMap With(Pool pool) => StaleExchanges.Mend(this, Copy(pool: pool));

    /// <summary>Returns the map with another status of some devices.</summary>
    /// <exception cref="ArgumentException">A device is not in the hierarchy, or a part is above 1.0.</exception>
    public PlacementMap With(DeviceStatus status, params ReadOnlySpan<int> devices)
    {
        if (status.Reweight > Reweight.In || status.PrimaryAffinity > DeviceState.FullAffinity)
            throw new ArgumentException($"{status}: a part lies from 0 to 65536, which is all.", nameof(status));
        var statuses = new SortedDictionary<int, DeviceStatus>(_statuses);
        foreach (int device in devices)
        {
            if (!Contains(device))
                throw new ArgumentException($"The hierarchy holds no device {device}.", nameof(devices));
            statuses[device] = status;
        }

        return StaleExchanges.Mend(this, Copy(statuses: statuses));
    }

    /// <summary>Returns the map with some devices in or out. Their reweight and affinity stay.</summary>
    /// <exception cref="ArgumentException">A device is not in the hierarchy.</exception>
    public PlacementMap With(DeviceStanding standing, params ReadOnlySpan<int> devices)
    {
        PlacementMap map = this;
        foreach (IGrouping<DeviceStatus, int> alike in devices.ToArray().GroupBy(StatusOf))
            map = map.With(alike.Key with { Standing = standing }, [.. alike]);
        return map;
    }

    /// <summary>Returns the map with these exchanges in place of its own.</summary>
    public PlacementMap WithExchanges(IReadOnlyDictionary<uint, IReadOnlyList<(int From, int To)>> exchanges)
    {
        ArgumentNullException.ThrowIfNull(exchanges);
        return Copy(exchanges: new SortedDictionary<uint, IReadOnlyList<(int From, int To)>>(
            exchanges.ToDictionary(all => all.Key, all => all.Value)));
    }

    /// <summary>Returns the map with these acting sets in place of its own.</summary>
    public PlacementMap WithActing(IReadOnlyDictionary<uint, IReadOnlyList<int>> acting)
    {
        ArgumentNullException.ThrowIfNull(acting);
        return Copy(acting: new SortedDictionary<uint, IReadOnlyList<int>>(
            acting.ToDictionary(all => all.Key, all => all.Value)));
    }

    /// <summary>
    /// Returns the map with a balanced load: devices differ by at most one group if failure domains allow it. See
    /// <see cref="UpmapBalancer"/>.
    /// </summary>
    /// <exception cref="ArgumentException">The rule is not of the form "take, choose(leaf), emit".</exception>
    public PlacementMap Balanced() => WithExchanges(
        LeastMovement.Exchanges(UpmapBalancer.Balance(StaleExchanges.Mend(this, this).ToOsdMap(), Pool.Id)));

    /// <summary>Lists the reasons why the rule cannot place all replicas; none if it can.</summary>
    /// <param name="replicas">The number of replicas; null for that of the pool.</param>
    public IReadOnlyList<string> Explain(int? replicas = null) =>
        RuleDiagnosis.Explain(Crush, Pool.RuleId, replicas ?? Pool.Size, _reweights);

    /// <summary>Returns the map as the tools of <see cref="Coordination.Crush"/> take it, with every device
    /// up.</summary>
    public OsdMap ToOsdMap()
    {
        var map = new OsdMap(Crush);
        map.Pools[Pool.Id] = Pool;
        foreach (int device in Devices)
        {
            DeviceStatus status = StatusOf(device);
            map[device] = new DeviceState(true, true, status.EffectiveReweight, status.PrimaryAffinity);
        }

        foreach ((uint group, IReadOnlyList<(int From, int To)> exchanges) in Exchanges)
            map.UpmapItems[new PlacementGroupId(Pool.Id, group)] = [.. exchanges.Where(one => Contains(one.To))];
        foreach ((uint group, IReadOnlyList<int> devices) in Acting)
            map.TemporaryPlacements[new PlacementGroupId(Pool.Id, group)] = devices;
        return map;
    }

    internal PlacementMap WithoutExchanges() => Copy(exchanges: NoExchanges);

    internal PlacementMap WithAllIn() => Copy(statuses: new SortedDictionary<int, DeviceStatus>(
        _statuses.ToDictionary(one => one.Key, one => one.Value with { Standing = DeviceStanding.In })));

    internal bool Contains(int device) => ((List<int>)Devices).BinarySearch(device) >= 0;

    internal uint EffectiveReweight(int device) => (uint)device < (uint)_reweights.Length ? _reweights[device] : 0;

    internal GroupLocator Locator(int replicas) =>
        _locators.GetOrAdd(replicas, static (count, map) => new GroupLocator(map, count), this);

    /// <summary>Returns the map with one more remembered change, and without the oldest.</summary>
    internal PlacementMap Remembering(ChangeId change) =>
        Copy(changes: [.. Changes.TakeLast(PlacementLimits.RememberedChanges - 1), change]);

    /// <summary>Returns the map with the remembered changes of the one that it replaces.</summary>
    internal PlacementMap Succeeding(PlacementMap before) => Copy(changes: before.Changes);

    private PlacementMap Copy(
        CrushMap? crush = null,
        Pool? pool = null,
        SortedDictionary<int, DeviceStatus>? statuses = null,
        SortedDictionary<uint, IReadOnlyList<(int From, int To)>>? exchanges = null,
        SortedDictionary<uint, IReadOnlyList<int>>? acting = null,
        IReadOnlyList<ChangeId>? changes = null)
    {
        var copy = new PlacementMap(crush ?? Crush, pool ?? Pool, statuses ?? _statuses,
            exchanges ?? (SortedDictionary<uint, IReadOnlyList<(int From, int To)>>)Exchanges,
            acting ?? (SortedDictionary<uint, IReadOnlyList<int>>)Acting, changes ?? Changes);

        // A map that was stored with a rule that ends at buckets can still be changed in every other way.
        if (PoolRules.EndsAtDevices(Crush, Pool))
            PoolRules.CheckEnd(copy.Crush, copy.Pool);
        return copy;
    }

    private static List<int> DeviceIds(CrushMap crush) =>
        [.. crush.Buckets.SelectMany(bucket => bucket.Items.ToArray()).Where(item => item >= 0).Distinct().Order()];

    private static SortedDictionary<TKey, TValue> Kept<TKey, TValue>(
        SortedDictionary<TKey, TValue> all, Func<TKey, TValue, bool> isKept)
        where TKey : notnull =>
        new(all.Where(one => isKept(one.Key, one.Value)).ToDictionary(one => one.Key, one => one.Value));

    /// <summary>The name of one change of the map. It is unique, as the ensemble gives no session id twice.</summary>
    /// <param name="Session">The session that made the change.</param>
    /// <param name="Number">The number of the change among those of the session's client.</param>
    internal readonly record struct ChangeId(long Session, long Number);
}
