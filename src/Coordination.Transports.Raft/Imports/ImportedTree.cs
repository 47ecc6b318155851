using Coordination.Tree;
using Coordination.Tree.Znodes;

namespace Coordination.Transports.Raft.Imports;

/// <summary>
/// The tree that results from ZooKeeper's files. ZooKeeper applies transactions while it writes a snapshot. So the
/// snapshot may already have the result of a later transaction, and may lack a znode that the transaction needs. Each
/// transaction is therefore applied as far as possible, and counters only increase. After the last transaction the tree
/// is correct (<c>DataTree.java</c>).
/// </summary>
internal sealed class ImportedTree(ulong pathSeed)
{
    private static readonly Acl[] NoAccess = [new(Permissions.None, AuthId.Anyone)];

    private readonly TreeState _state = new(new TreeSettings { PathSeed = pathSeed });
    private readonly ImportedSessions _sessions = new();

    // Transactions may still delete these znodes, or give them an ACL.
    private readonly List<string> _invalid = [];
    private readonly HashSet<string> _withoutAcl = [];

    private ZnodeStore Store => _state.Store;

    /// <summary>The latest time of any znode or transaction.</summary>
    public long TimeMs { get; set; }

    /// <summary>The highest zxid of a transaction in the stats of the snapshot.</summary>
    public long NewestInSnapshot { get; private set; }

    /// <summary>The znodes whose ACL is in no file. They allow nothing.</summary>
    public IReadOnlyCollection<string> WithoutAcl => _withoutAcl;

    /// <summary>The first znode with a path that only ZooKeeper before 3.5 accepted; null if there is none.</summary>
    public string? FirstInvalid => _invalid.Find(path => Store.Walk(path, out _) is not null);

    /// <summary>Returns the number of an ACL. It is valid until the import ends.</summary>
    public int Intern(IReadOnlyList<Acl> acl) => _state.Acls.Intern(acl.Count == 0 ? Acl.Open : acl);

    /// <summary>
    /// Returns the number of an ACL that allows nothing, for a znode whose own is not in the snapshot. ZooKeeper writes
    /// the ACLs before the znodes, so the ACL may be newer (ZOOKEEPER-4846). A later transaction then has it.
    /// </summary>
    public int InternMissing(string path)
    {
        _withoutAcl.Add(path.Length == 0 ? "/" : path);
        return Intern(NoAccess);
    }

    public void OpenSession(long session, int timeoutMs) => _sessions.Open(session, timeoutMs);

    /// <summary>
    /// Adds a znode of a snapshot. Returns false if it has no name or exists already, or if its parent is missing.
    /// </summary>
    public bool TryAdd(string path, in ZnodeContent content, int acl, in PersistedStat stat)
    {
        TimeMs = Math.Max(TimeMs, Math.Max(stat.CtimeMs, stat.MtimeMs));
        foreach (long zxid in (ReadOnlySpan<long>)[stat.Mzxid, stat.Pzxid])
        {
            if (ZooKeeperImport.IsOfTransaction(zxid))
                NewestInSnapshot = Math.Max(NewestInSnapshot, zxid);
        }

        if ((path.Length == 0) != (Store.Count == 0))
            return false; // The root comes first, and once. Zeros in a damaged file look like it.
        if (path.Length == 0)
        {
            Store.Plant(Make("", content, PathHash.Root(pathSeed), ZnodeStore.RootSlot, acl, stat));
            return true;
        }

        if (path[0] != '/' || path[^1] == '/'
            || Find(path, out ReadOnlySpan<char> name, out int parent) is not null || parent < 0)
            return false;
        Check(path);
        Link(parent, name, content, acl, stat);
        return true;
    }

    /// <summary>Ends the snapshot after its last znode. Returns false if <c>/zookeeper/quota</c> is missing.</summary>
    public bool TryEndSnapshot()
    {
        if (Store.Walk(ReservedPaths.Quota, out int quota) is null)
            return false;

        // ZooKeeper 3.4 had no such znode, and a single server does not add it when it is upgraded.
        if (Find(ReservedPaths.Config, out ReadOnlySpan<char> name, out int parent) is null)
            Link(parent, name, default, Intern(Acl.ReadOnly), default(PersistedStat) with { Aversion = -1 });
        _state.Quotas.RootSlot = quota;
        _state.Quotas.RecountAll();
        return true;
    }

    /// <param name="path">The path of the znode.</param>
    /// <param name="content">The data of the znode.</param>
    /// <param name="acl">The number of the ACL.</param>
    /// <param name="stat">The first stat of the znode.</param>
    /// <param name="creates">
    /// The number of children that the parent has created, including this one; -1 to add one to the present number.
    /// </param>
    public void Create(string path, in ZnodeContent content, int acl, in PersistedStat stat, int creates)
    {
        Znode? there = Find(path, out ReadOnlySpan<char> name, out int parentSlot);
        if (parentSlot < 0)
            return;
        Znode parent = Store[parentSlot];
        int counted = creates == -1 ? parent.Creates + 1 : creates;
        if (counted > parent.Creates)
            Store.Replace(parentSlot, parent.With(parent.Extended with { Creates = counted, Pzxid = stat.Czxid }));
        if (there is { } existing)
        {
            SetAcl(path, acl, existing.Extended.Aversion);
            return;
        }

        Check(path);
        _state.Quotas.Created(path, Link(parentSlot, name, content, acl, stat));
    }

    public void Delete(string path, long zxid)
    {
        Znode? znode = Find(path, out _, out int parentSlot);
        if (parentSlot < 0)
            return;
        if (znode is { } found)
            DeleteWithAllBelow(found.Slot);
        Znode parent = Store[parentSlot];
        Store.Replace(parentSlot, parent.With(parent.Extended with
        {
            Pzxid = Math.Max(parent.Pzxid, zxid),
            Children = parent.Children is { Count: > 0 } left ? left : null,
        }));
        Store.Segments.Compact();
    }

    public void SetData(string path, in ZnodeContent content, int version, long zxid, long timeMs)
    {
        if (Store.Walk(path, out int slot) is not { } znode)
            return;
        Znode set = znode.WithData(content.Data, content.IsNull, version, zxid, timeMs);
        Store.Replace(slot, set);
        _state.Quotas.Charge(path, set.DataLength - znode.DataLength, znodes: 0);
        Store.Segments.Compact();
    }

    public void SetAcl(string path, int acl, int version)
    {
        _withoutAcl.Remove(path);
        if (Store.Walk(path, out int slot) is { } znode)
            Store.Replace(slot, znode.WithAcl(acl, version));
    }

    public void CloseSession(long session, long zxid)
    {
        _sessions.Close(session);
        DeleteEphemerals(session, zxid);
    }

    /// <summary>
    /// The znodes that look ephemeral and have children. They have a time to live of ZooKeeper 3.5.3, so
    /// <see cref="DeleteOwnerless"/> would delete them with all that is below.
    /// </summary>
    public ZPath[] FindOwnerlessParents() =>
    [
        .. _sessions.WithoutTimeout().SelectMany(session => Store.Ephemerals.Of(session))
            .Where(slot => Store[slot].Children is { Count: > 0 }).Select(Store.PathOf),
    ];

    /// <summary>
    /// Deletes the ephemeral znodes whose session is not open, as <c>ZooKeeperServer.loadData</c> does. Returns them.
    /// </summary>
    public ZPath[] DeleteOwnerless(long zxid) =>
        [.. _sessions.WithoutTimeout().SelectMany(dead => DeleteEphemerals(dead, zxid))];

    /// <summary>Returns the tree after the last transaction.</summary>
    public ZnodeTree Finish(long zxid)
    {
        _sessions.MoveTo(_state.Sessions);
        _state.Acls.Sweep();
        return new ZnodeTree(_state, new Zxid(zxid), TimeMs);
    }

    private void Check(string path)
    {
        if (ZPathRules.FindFault(path) is not null)
            _invalid.Add(path);
    }

    private ZPath[] DeleteEphemerals(long session, long zxid)
    {
        ZPath[] paths = [.. Store.Ephemerals.Of(session).Select(Store.PathOf)];
        foreach (ZPath path in paths)
            Delete(path.Value, zxid);
        return paths;
    }

    // The snapshot may already have the children of a later znode with the same path.
    private void DeleteWithAllBelow(int top)
    {
        List<int> slots = [top];
        for (int i = 0; i < slots.Count; i++)
        {
            Znode znode = Store[slots[i]];
            foreach (string child in Store.NamesOfChildren(znode))
                slots.Add(Store.FindChild(znode, child)!.Value.Slot); // Not null: it is listed.
        }

        for (int i = slots.Count - 1; i >= 0; i--)
        {
            string path = Store.PathOf(slots[i]).Value;
            int length = Store[slots[i]].DataLength;
            Store.Unlink(slots[i]);
            _withoutAcl.Remove(path);
            _state.Quotas.Charge(path, -length, znodes: -1);
        }
    }

    /// <summary>Finds a znode and the slot of its parent. The slot is -1 if the parent does not exist.</summary>
    private Znode? Find(string path, out ReadOnlySpan<char> name, out int parentSlot)
    {
        int nameStart = path.LastIndexOf('/') + 1;
        name = path.AsSpan(nameStart);
        if (Store.Walk(path.AsSpan(0, Math.Max(0, nameStart - 1)), out parentSlot) is { } parent)
            return Store.FindChild(parent, name);
        parentSlot = -1;
        return null;
    }

    private int Link(
        int parentSlot, ReadOnlySpan<char> name, in ZnodeContent content, int acl, in PersistedStat stat)
    {
        Znode parent = Store[parentSlot];
        if (parent.Children is null)
            Store.Replace(parentSlot, parent.With(parent.Extended with { Children = new ChildTable() }));
        return Store.Link(Make(name, content, PathHash.Child(parent.PathHash, name), parentSlot, acl, stat));
    }

    private Znode Make(
        ReadOnlySpan<char> name, in ZnodeContent content, ulong hash, int parentSlot, int acl, in PersistedStat stat)
    {
        // A session of server 255 can look like a time to live. ZooKeeper allows that number only without such znodes.
        (ZnodeKind kind, long owner) =
            _sessions.IsOpen(stat.Owner) ? (ZnodeKind.Ephemeral, stat.Owner) : OwnerCodes.Read(stat.Owner);
        if (kind == ZnodeKind.Ephemeral)
            _sessions.Own(owner);
        var header = new ZnodeHeader(hash, parentSlot, acl, stat.Czxid, stat.CtimeMs)
        {
            Mzxid = stat.Mzxid,
            MtimeMs = stat.MtimeMs,
            Version = stat.Version,
        };
        return new Znode(name, content.Data, header, content.IsNull, Store.Segments).With(new ZnodeExtension
        {
            Pzxid = stat.Pzxid,
            Creates = stat.Creates,
            Aversion = stat.Aversion,
            Kind = kind,
            Owner = owner,
        });
    }
}
