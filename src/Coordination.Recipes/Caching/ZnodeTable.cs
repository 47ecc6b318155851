using Coordination.Recipes.Snapshots;

namespace Coordination.Recipes.Caching;

/// <summary>
/// An immutable table of znodes in path order. A changed table shares with the one before all that is the same.
/// </summary>
internal sealed class ZnodeTable
{
    /// <summary>The most znodes that are copied to change one.</summary>
    public const int MostPerPage = SortedPages<ZNode, Items>.MostPerPage;

    private readonly SortedPages<ZNode, Items> _znodes;

    private ZnodeTable(SortedPages<ZNode, Items> znodes, long dataBytes)
    {
        _znodes = znodes;
        DataBytes = dataBytes;
    }

    public static ZnodeTable Empty { get; } = new(SortedPages<ZNode, Items>.Empty, 0);

    public int Count => _znodes.Count;

    /// <summary>The bytes of data of all znodes.</summary>
    public long DataBytes { get; }

    /// <param name="znodes">The znodes in path order, each path once.</param>
    public static ZnodeTable Of(IReadOnlyList<ZNode> znodes) => new(
        SortedPages<ZNode, Items>.Of([.. znodes]), znodes.Sum(static znode => (long)znode.Data.Length));

    public ZNode? Find(ZPath path) => ToZnode(_znodes.Find(path.Value));

    /// <summary>All znodes, in path order.</summary>
    public IReadOnlyList<ZNode> Znodes => _znodes;

    /// <summary>Returns the children of a znode, in path order.</summary>
    public IEnumerable<ZNode> ChildrenOf(ZPath parent)
    {
        string prefix = parent.IsRoot ? "/" : parent.Value + "/";
        int at = _znodes.IndexFrom(prefix);
        while (at < _znodes.Count)
        {
            ZNode znode = _znodes[at];
            string path = znode.Path.Value;
            if (!path.StartsWith(prefix, StringComparison.Ordinal))
                yield break;
            int slash = path.IndexOf('/', prefix.Length);
            if (slash >= 0)
            {
                // Skips all that stands below this child: '0' follows '/'.
                at = _znodes.IndexFrom(string.Concat(path.AsSpan(0, slash), "0"));
                continue;
            }

            if (path.Length > prefix.Length)
                yield return znode;
            at++;
        }
    }

    /// <summary>Returns the table after some changes.</summary>
    /// <param name="changes">The changed znodes in path order, each path once; null for a deleted one.</param>
    public ZnodeTable With(IReadOnlyList<KeyValuePair<ZPath, ZNode?>> changes)
    {
        var entries = new PageEntry<ZNode>[changes.Count];
        long dataBytes = DataBytes;
        for (int i = 0; i < entries.Length; i++)
        {
            (ZPath path, ZNode? znode) = changes[i];
            entries[i] = new PageEntry<ZNode>(path.Value, znode is not null, znode.GetValueOrDefault());
            dataBytes += (znode?.Data.Length ?? 0) - (Find(path)?.Data.Length ?? 0);
        }

        return new ZnodeTable(_znodes.With(entries), dataBytes);
    }

    /// <summary>Returns the differences from an earlier table, in path order: the old and the new znode of each
    /// path.</summary>
    public IEnumerable<(ZNode? Old, ZNode? New)> DifferencesFrom(ZnodeTable earlier) =>
        _znodes.DifferencesFrom(earlier._znodes).Select(static pair => (ToZnode(pair.Old), ToZnode(pair.New)));

    /// <summary>Returns the same state, made of an earlier table and the differences. So they share memory.</summary>
    public ZnodeTable SharingWith(ZnodeTable earlier)
    {
        var differences = new List<KeyValuePair<ZPath, ZNode?>>();
        foreach ((ZNode? old, ZNode? now) in DifferencesFrom(earlier))
            differences.Add(KeyValuePair.Create((now ?? old)!.Value.Path, now)); // Not null: one of the two exists.
        return earlier.With(differences);
    }

    /// <summary>Whether two states of a path are the same: each creation and each new data changes the mzxid.</summary>
    public static bool AreSame(in ZNode? one, in ZNode? other) =>
        one?.Stat.Mzxid == other?.Stat.Mzxid && one?.Stat.Czxid == other?.Stat.Czxid;

    private static ZNode? ToZnode(in PageEntry<ZNode> entry) => entry.IsThere ? entry.Item : null;

    private readonly struct Items : IPageItems<ZNode>
    {
        public static string KeyOf(in ZNode item) => item.Path.Value;

        public static bool AreSame(in ZNode one, in ZNode other) => ZnodeTable.AreSame(one, other);
    }
}
