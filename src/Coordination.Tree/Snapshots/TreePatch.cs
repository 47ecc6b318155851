using Coordination.Tree.Sessions;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Applies the changes of a snapshot to the earlier tree. A method returns false if its change does not fit. The tree
/// is then invalid.
/// </summary>
internal sealed class TreePatch(TreeState state)
{
    private ZnodeStore Store => state.Store;

    /// <summary>Replaces the settings and all sessions.</summary>
    public bool TrySet(TreeHeader header, List<SessionImage> sessions)
    {
        state.EnforceQuota(header.Settings.EnforceQuota);
        foreach (Session session in state.Sessions.All.ToArray())
            state.Sessions.Remove(session);
        state.Sessions.Opened = header.SessionsOpened;
        return state.Settings == header.Settings && sessions.TrueForAll(session => state.Sessions.TryRestore(session));
    }

    public bool TryRemove(ZPath path)
    {
        if (Store.Walk(path.Value, out int slot) is not { NumChildren: 0 } || slot == ZnodeStore.RootSlot)
            return false;
        Store.Unlink(slot);
        return true;
    }

    /// <summary>Replaces the znode at a path, or adds it.</summary>
    public bool TryWrite(in ChangedZnode changed)
    {
        int slash = changed.Path.Value.LastIndexOf('/');
        ReadOnlySpan<char> name = changed.Path.Value.AsSpan(slash + 1);
        if (Store.Walk(changed.Path.Value.AsSpan(0, slash), out int parentSlot) is not { } parent)
            return false;
        if ((name.IsEmpty ? parent : Store.FindChild(parent, name)) is { } known)
            return TryReplace(known, Make(changed, name, known.PathHash, known.ParentSlot));

        if (parent.Children is null)
            Store.Replace(parentSlot, parent.With(parent.Extended with { Children = new ChildTable() }));
        return Store.TryLink(Make(changed, name, PathHash.Child(parent.PathHash, name), parentSlot));
    }

    private Znode Make(in ChangedZnode changed, ReadOnlySpan<char> name, ulong pathHash, int parentSlot)
    {
        ZnodeHeader header = changed.Header with
        {
            PathHash = pathHash,
            ParentSlot = parentSlot,
            AclId = state.Acls.Intern(changed.Acl),
        };
        var znode = new Znode(name, changed.Data, header, hasNoData: changed.Data is null, Store.Segments);
        return changed.More is { } more ? znode.With(more) : znode;
    }

    private bool TryReplace(Znode known, Znode next)
    {
        // No command changes these. The indexes and the digest of the tree rely on that.
        if ((known.Czxid, known.CtimeMs, known.Kind, known.Owner) != (next.Czxid, next.CtimeMs, next.Kind, next.Owner))
            return false;
        next.AssignSlot(known.Slot);
        Store.Replace(
            known.Slot, known.NumChildren == 0 ? next : next.With(next.Extended with { Children = known.Children }));
        return true;
    }
}
