using System.Runtime.CompilerServices;
using Coordination.Requests;
using Coordination.Tree.Security;

namespace Coordination.Tree.Znodes;

/// <summary>
/// The znodes and all data derived from them: children, ephemeral znodes by session, znodes that may be deleted, totals
/// and the digest.
/// </summary>
/// <remarks>
/// Only three steps change it within a multi, and each has an exact inverse. So all data stays consistent, and a failed
/// multi is undone by its journal.
/// </remarks>
internal sealed class ZnodeStore
{
    public const int RootSlot = 0;

    private readonly ZnodeSlots _slots = new();
    private readonly AclTable _acls;
    private readonly DigestSum _digests;
    private readonly PathCache _found = new();
    private readonly ZnodeReferences _references;

    private ZnodeJournal? _journal;
    private ulong _rootHash;

    public ZnodeStore(AclTable acls)
    {
        _acls = acls;
        _digests = new DigestSum(_slots, acls);
        _references = new ZnodeReferences(_slots, _found);
        Addresses = new ZnodeAddresses(_slots);
        Segments = new RecordSegments(_slots, Addresses, _references, Captured);
        LookAhead = new LookAhead(_slots, Addresses, _found);
        CachedLookAhead = new CachedLookAhead(_slots, _found, LookAhead);
        Names = new ListedNames(_slots, Addresses);
    }

    public ZnodeAddresses Addresses { get; }

    /// <summary>The memory for the records of new znodes. Compact it between two commands.</summary>
    public RecordSegments Segments { get; }

    public LookAhead LookAhead { get; }

    public CachedLookAhead CachedLookAhead { get; }

    public ListedNames Names { get; }

    public CapturedRecords Captured { get; } = new();

    public EphemeralIndex Ephemerals { get; } = new();

    public ReapableIndex Reapable { get; } = new();

    /// <summary>The number of znodes, including the root and the reserved ones.</summary>
    public int Count { get; private set; }

    /// <summary>The size of all names and data in bytes.</summary>
    public long ContentBytes { get; private set; }

    /// <summary>The sum of the digests of all znodes.</summary>
    public UInt128 Digest => _digests.Value;

    public Znode Root => _slots[RootSlot];

    public Znode this[int slot] => _slots[slot];

    /// <summary>Returns the znode at a path and its slot; null if it does not exist.</summary>
    public Znode? Find(ZPath path, out int slot) => Find(path.Value, path.Value, out slot);

    /// <summary>Like the other method, for text that begins with a slash. An invalid path is never found.</summary>
    public Znode? Find(ReadOnlySpan<char> path, out int slot) => Find(path, text: null, out slot);

    /// <summary>
    /// Like <c>Find</c>, for the parent of a new znode. It is not counted for <see cref="LookAhead"/>: a hot parent
    /// would hide that other requests miss the cache.
    /// </summary>
    public Znode? FindParent(ReadOnlySpan<char> path, out int slot) =>
        Find(path, text: null, out slot, isCounted: false);

    /// <summary>Like <c>Find</c>, but searches name by name from the root. The empty path is the root too.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public Znode? Walk(ReadOnlySpan<char> path, out int slot)
    {
        slot = RootSlot;
        Znode znode = Root;
        if (path.Length <= 1)
            return znode;

        // The hash does not come from the parent's record, so the search for a child need not wait for that memory.
        ulong pathHash = _rootHash;
        ReadOnlySpan<char> rest = path[1..];
        while (true)
        {
            int slash = rest.IndexOf('/');
            ReadOnlySpan<char> name = slash < 0 ? rest : rest[..slash];
            pathHash = PathHash.Child(pathHash, name);
            if (FindChild(znode, pathHash, name) is not { } child)
                return null;
            if (slash < 0)
            {
                slot = child.Slot;
                return child;
            }

            znode = child;
            rest = rest[(slash + 1)..];
        }
    }

    public Znode? FindChild(Znode parent, ReadOnlySpan<char> name) =>
        FindChild(parent, PathHash.Child(parent.PathHash, name), name);

    public Znode? FindChild(Znode parent, ulong pathHash, ReadOnlySpan<char> name)
    {
        Znode child = parent.Children is { } children ? children.Find(Addresses, pathHash, name) : default;
        return child.IsNone ? null : child;
    }

    public bool HasChild(Znode parent, ulong pathHash, ReadOnlySpan<char> name) =>
        parent.Children?.Has(Addresses, pathHash, name) == true;

    /// <summary>Returns the kept answer to a get of a hot znode that everybody may read; otherwise null.</summary>
    public GetDataResponse? FindOpenAnswer(ZPath path)
    {
        if (LookAhead.IsCacheCold)
            return null;
        GetDataResponse? answer = _found.FindOpenAnswer(PathHash.Of(_rootHash, path.Value), path.Value);
        if (answer is not null) // Otherwise a search follows, and counts itself.
            LookAhead.CountSearch(isCached: true);
        return answer;
    }

    /// <summary>Returns the path at which a znode was found. For a hot znode it allocates nothing.</summary>
    public ZPath SharePath(Znode znode, ReadOnlySpan<char> path) =>
        ZPath.Trusted((LookAhead.IsCacheCold ? null : _found.FindHotPath(znode)) ?? path.ToString());

    /// <summary>Returns the answer to a get, which the caller may keep.</summary>
    public GetDataResponse AnswerGet(Znode znode) =>
        LookAhead.IsCacheCold ? new(znode.ShareData(), znode.Stat) : _found.FindAnswer(znode) ?? MakeAnswer(znode);

    /// <summary>Adds the root. Call it once.</summary>
    public void Plant(Znode root)
    {
        if (_slots.Length != 0)
            throw new InvalidOperationException("The tree already has a root.");
        _rootHash = root.PathHash;
        _slots.Take(root);
        CountIn(RootSlot, root);
    }

    /// <summary>Adds a new znode below its parent. The record of the parent must have a table of children.</summary>
    public int Link(Znode znode)
    {
        int slot = _slots.Take(znode);
        if (!_references.TableOf(znode).TryAdd(Addresses, znode))
            throw new InvalidOperationException($"The name '{znode.NameText}' exists already.");
        CountIn(slot, znode);
        _found.MakeRoomFor(Count);
        _journal?.Linked(slot);
        return slot;
    }

    /// <summary>
    /// Like <see cref="Link"/>, while a tree is loaded. Returns false if the name exists already. The tree is then
    /// invalid.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool TryLink(Znode znode)
    {
        int slot = _slots.Take(znode);
        if (!_references.TableOf(znode).TryAdd(Addresses, znode))
            return false;
        CountIn(slot, znode);
        _found.MakeRoomFor(Count);
        return true;
    }

    /// <summary>Removes a znode that has no children.</summary>
    public void Unlink(int slot)
    {
        Znode znode = _slots[slot];
        CountOut(slot, znode);
        _references.TableOf(znode).Remove(znode);
        _found.Remove(slot, znode);
        Names.Remove(slot);
        _slots.Free(slot);
        _journal?.Unlinked(znode);
    }

    /// <summary>Replaces the record of a znode.</summary>
    public void Replace(int slot, Znode next) => Replace(slot, _slots[slot], next);

    /// <summary>Like the other method, for a caller that has the current record. It saves a read of memory.</summary>
    public void Replace(int slot, Znode previous, Znode next)
    {
        _references.Replace(slot, previous, next);
        _digests.Replace(slot, previous, next);
        ContentBytes += next.ContentBytes - previous.ContentBytes;
        Captured.OnReplaced(previous.Fields, next.Fields);
        if (!previous.HasRecordOf(next))
            Segments.Release(previous);
        if (previous.AclId != next.AclId)
        {
            _acls.Retain(next.AclId);
            _acls.Release(previous.AclId);
        }

        _journal?.Replaced(slot, previous);
    }

    /// <summary>
    /// Sets data of the same length in place, if neither an image nor a journal nor an answer has the record, and
    /// it need not move. Otherwise returns false. Such a set allocates nothing, and writes to cached memory.
    /// </summary>
    public bool TryOverwrite(int slot, Znode znode, ReadOnlySpan<byte> data, int version, long mzxid, long mtimeMs)
    {
        ref readonly ZnodeHeader header = ref znode.Fields;
        if (data.IsEmpty || data.Length != header.DataBytes || Captured.Has(header) || _journal is not null
            || znode.IsShared || RecordSegments.ShouldMove(znode, mzxid))
            return false;

        _digests.BeforeDataSet(slot, znode, mzxid);
        znode.Overwrite(data, version, mzxid, mtimeMs);
        _digests.OnDataSet(slot, znode);
        _found.ForgetAnswer(header);
        return true;
    }

    /// <summary>
    /// Counts the creation of a child in the record of its parent. Call it before <see cref="Link"/>.
    /// </summary>
    public void CountCreation(int slot, long zxid)
    {
        Znode parent = _slots[slot];
        if (FindOwnExtension(parent) is { Children: not null })
            _digests.CountChildren(parent, created: 1, zxid);
        else
            CountCreationInCopy(slot, parent, zxid);
    }

    private void CountCreationInCopy(int slot, Znode parent, long zxid)
    {
        Replace(slot, parent.With(parent.Extended with
        {
            Creates = unchecked(parent.Creates + 1),
            Pzxid = zxid,
            Children = parent.Children ?? new ChildTable(),
            Captures = _slots.Captures,
        }));
    }

    /// <summary>
    /// Counts the deletion of a child in the record of its parent. Call it after <see cref="Unlink"/>.
    /// </summary>
    public void CountDeletion(int slot, long zxid)
    {
        // A deletion changes pzxid but not the counter of creations (DataTree.deleteNode).
        Znode parent = _slots[slot];
        if (FindOwnExtension(parent) is { Children.Count: > 0 })
        {
            _digests.CountChildren(parent, created: 0, zxid);
            return;
        }

        Replace(slot, parent.With(parent.Extended with
        {
            Pzxid = zxid,
            Children = parent.Children is { Count: > 0 } left ? left : null,
            Captures = _slots.Captures,
        }));
    }

    /// <summary>Records all further steps, so that they can be undone.</summary>
    public void Begin(ZnodeJournal journal) => _journal = journal;

    /// <summary>Keeps the steps since <see cref="Begin"/>.</summary>
    public void Commit()
    {
        _journal?.Clear();
        _journal = null;
    }

    /// <summary>Undoes all steps since <see cref="Begin"/>, in reverse order.</summary>
    public void RollBack()
    {
        if (_journal is not { } journal)
            return;

        _journal = null;
        journal.TakeBack(this);
        journal.Clear();
    }

    /// <summary>The number of slots, including free ones.</summary>
    public int SlotCount => _slots.Length;

    /// <summary>Returns the slots as they are after the command with this zxid. They never change.</summary>
    public Znode[][] Capture(Zxid last)
    {
        Captured.OnCaptured(last);
        return _slots.Capture();
    }

    // The text is the path as a string, if the caller has one.
    private Znode? Find(ReadOnlySpan<char> path, string? text, out int slot, bool isCounted = true)
    {
        if (isCounted && LookAhead.IsCacheCold)
            return LookAhead.TakeSample() ? WalkFirst(path, text, out slot) : Walk(path, out slot);
        ulong pathHash = PathHash.Of(_rootHash, path);
        Znode znode = _found.Find(pathHash, out slot, out string? hotPath);
        if (isCounted)
            LookAhead.CountSearch(isCached: !znode.IsNone);
        if (!znode.IsNone)
            znode.FetchAhead(); // While the paths are compared.
        if (znode.IsNone || hotPath is null || !path.SequenceEqual(hotPath))
            znode = FindCold(path, text, znode, ref slot);
        return znode.IsNone ? null : znode;
    }

    // The search does not wait for the cache, and updates it afterwards. Gets at random are a sixth faster for it.
    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each hot znode too.
    private Znode? WalkFirst(ReadOnlySpan<char> path, string? text, out int slot)
    {
        ulong pathHash = PathHash.Of(_rootHash, path);
        _found.FetchAhead(pathHash);
        Znode? found = Walk(path, out slot);
        bool isCached = !_found.Find(pathHash, out int cached, out string? hotPath).IsNone && cached == slot;
        LookAhead.CountSearch(isCached);
        if (found is not { } znode || (isCached && hotPath is not null))
            return found;
        if (!isCached)
            _found.Add(znode, slot);
        _found.CountUse(znode, path, text);
        return znode;
    }

    // The znode and the slot are the guess of the cache, if it has one.
    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each hot znode too.
    private Znode FindCold(ReadOnlySpan<char> path, string? text, Znode znode, ref int slot)
    {
        if (znode.IsNone || !this.IsAt(znode, path))
        {
            if (Walk(path, out slot) is not { } found)
                return default;
            _found.Add(znode = found, slot);
        }

        _found.CountUse(znode, path, text);
        return znode;
    }

    private GetDataResponse MakeAnswer(Znode znode)
    {
        var answer = new GetDataResponse(znode.ShareData(), znode.Stat);
        _found.KeepAnswer(znode, answer, isOpen: _acls.Restricting(znode.AclId) is null);
        return answer;
    }

    // Returns the extension if nobody else has it: neither an image nor a journal. Its counters of children may change
    // in place. A new one for each child would be a quarter of what a creation allocates.
    private ZnodeExtension? FindOwnExtension(Znode znode) =>
        _journal is null && znode.Extension is { } extension && extension.Captures == _slots.Captures
            ? extension
            : null;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void CountIn(int slot, Znode znode)
    {
        Count++;
        ContentBytes += znode.ContentBytes;
        _digests.Add(znode);
        _acls.Retain(znode.AclId);
        if (znode.Kind == ZnodeKind.Ephemeral)
            Ephemerals.Add(znode.Owner, slot);
        else if (znode.Kind != ZnodeKind.Persistent)
            Reapable.Add(slot);
    }

    private void CountOut(int slot, Znode znode)
    {
        Count--;
        ContentBytes -= znode.ContentBytes;
        _digests.Remove(slot, znode);
        Captured.OnRemoved(znode.Fields);
        Segments.Release(znode);
        _acls.Release(znode.AclId);
        if (znode.Kind == ZnodeKind.Ephemeral)
            Ephemerals.Remove(znode.Owner, slot);
        else if (znode.Kind != ZnodeKind.Persistent)
            Reapable.Remove(slot);
    }
}
