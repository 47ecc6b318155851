namespace Coordination.Recipes.Caching;

/// <summary>
/// The cached part of the tree at one moment. A snapshot never changes. Later snapshots share with it all that is the
/// same.
/// </summary>
public sealed class CacheSnapshot
{
    private readonly ZnodeTable _table;

    internal CacheSnapshot(ZPath path, Zxid zxid, ZnodeTable table)
    {
        Path = path;
        Zxid = zxid;
        _table = table;
    }

    /// <summary>The path that the cache was made for.</summary>
    public ZPath Path { get; }

    /// <summary>The last change that the snapshot shows. It shows all changes before it, and none after it.</summary>
    /// <remarks>See <see cref="IsMixed"/> for the exception.</remarks>
    public Zxid Zxid { get; }

    /// <summary>
    /// Whether the snapshot also shows some changes after <see cref="Zxid"/>. It may then have a part of a transaction,
    /// or a znode without its parent. Always false unless <see cref="CacheOptions.MixAfter"/> is set.
    /// </summary>
    public bool IsMixed { get; internal init; }

    /// <summary>The number of znodes.</summary>
    public int Count => _table.Count;

    /// <summary>The bytes of data of all znodes.</summary>
    public long DataBytes => _table.DataBytes;

    /// <summary>All znodes, in path order.</summary>
    public IEnumerable<ZNode> Znodes => _table.Znodes;

    /// <summary>Returns a znode; null if there is none, or it is not cached.</summary>
    /// <remarks>The parts of its stat that concern children and ACL may be older or newer than the snapshot, as no
    /// event tells of them.</remarks>
    public ZNode? this[ZPath path] => _table.Find(path);

    /// <summary>Returns the cached children of a znode, in the order of their names.</summary>
    public IEnumerable<ZNode> ChildrenOf(ZPath parent) => _table.ChildrenOf(parent);

    /// <summary>Whether this snapshot shows a later state than another one of the same ensemble.</summary>
    public bool IsSuccessorTo(CacheSnapshot other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Zxid > other.Zxid;
    }

    /// <summary>
    /// Lists the changes since an earlier snapshot of the same cache, in path order. A znode that was deleted and
    /// created again meanwhile is removed, then added. The cost grows with the changes, not with the size of the tree.
    /// </summary>
    public IReadOnlyList<CacheChange> ChangesSince(CacheSnapshot earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        var changes = new List<CacheChange>();
        foreach ((ZNode? old, ZNode? now) in _table.DifferencesFrom(earlier._table))
        {
            if (old is { } was && now is { } there && was.Stat.Czxid == there.Stat.Czxid)
            {
                changes.Add(new CacheChange(CacheChangeType.Updated, old, now));
                continue;
            }

            if (old is not null)
                changes.Add(new CacheChange(CacheChangeType.Removed, old, New: null));
            if (now is not null)
                changes.Add(new CacheChange(CacheChangeType.Added, Old: null, now));
        }

        return changes;
    }

    /// <summary>Returns a later snapshot.</summary>
    /// <param name="changes">The changed znodes in path order, each path once; null for a deleted one.</param>
    /// <param name="zxid">The last change that it shows.</param>
    internal CacheSnapshot With(IReadOnlyList<KeyValuePair<ZPath, ZNode?>> changes, Zxid zxid) =>
        new(Path, zxid, _table.With(changes));
}
