using Coordination.Requests;
using Coordination.Tree.Commands;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>
/// Deletes a znode: by request (<c>PrepRequestProcessor</c>, <c>OpCode.delete</c>), with its session, or because it is
/// an empty container or has outlived its time to live.
/// </summary>
internal static class Deletion
{
    public static ErrorCode Apply(TreeState tree, in WriteContext context, in DeleteRequest request)
    {
        string path = request.Path.Value;
        if (ReservedPaths.Contains(path))
            return ErrorCode.BadArguments;

        int nameStart = path.LastIndexOf('/') + 1;
        if (tree.Store.Walk(path.AsSpan(0, nameStart - 1), out _) is not { } parent)
            return ErrorCode.NoNode;
        if (!tree.Acls.Allows(parent.AclId, Permissions.Delete, context.Caller))
            return ErrorCode.NoAuth;
        if (tree.Store.FindChild(parent, path.AsSpan(nameStart)) is not { } znode)
            return ErrorCode.NoNode;
        if (!Versions.Matches(znode.Version, request.Version))
            return ErrorCode.BadVersion;
        if (znode.NumChildren > 0)
            return ErrorCode.NotEmpty;

        Delete(tree, context, znode.Slot, request.Path);
        return ErrorCode.Ok;
    }

    /// <summary>Deletes a container that has stayed empty since it was selected.</summary>
    public static ErrorCode Apply(TreeState tree, in WriteContext context, in DeleteIfStillEmptyRequest request)
    {
        if (tree.Store.Find(request.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        if (znode.NumChildren > 0)
            return ErrorCode.NotEmpty;
        if (!Reaping.IsEmptied(znode) || znode.Stat.Cversion != request.Cversion)
            return ErrorCode.BadVersion;

        Delete(tree, context, slot, request.Path);
        return ErrorCode.Ok;
    }

    /// <summary>Deletes a znode after its time to live, unless its data was set since it was selected.</summary>
    public static ErrorCode Apply(TreeState tree, in WriteContext context, in DeleteIfExpiredRequest request)
    {
        if (tree.Store.Find(request.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        if (znode.NumChildren > 0)
            return ErrorCode.NotEmpty;
        if (!Reaping.IsExpired(znode, context.TimeMs) || znode.Mzxid != request.Mzxid.Value)
            return ErrorCode.BadVersion;

        Delete(tree, context, slot, request.Path);
        return ErrorCode.Ok;
    }

    /// <summary>Deletes all ephemeral znodes of a session, in the order of their paths (RAFT.md §6.2).</summary>
    public static void DeleteEphemerals(TreeState tree, in WriteContext context, SessionId session)
    {
        int[] slots = tree.Store.Ephemerals.Of(session.Value);
        ZPath[] paths = [.. slots.Select(tree.Store.PathOf)];
        Array.Sort(paths, slots);
        for (int i = 0; i < slots.Length; i++)
            Delete(tree, context, slots[i], paths[i]);
    }

    private static void Delete(TreeState tree, in WriteContext context, int slot, ZPath path)
    {
        Znode deleted = tree.Store[slot];
        int parentSlot = deleted.ParentSlot;
        tree.Store.Unlink(slot);
        tree.Store.CountDeletion(parentSlot, context.Zxid.Value);
        tree.Quotas.Charge(path.Value, -deleted.DataLength, znodes: -1);
        IReadOnlyList<Acl>? parentAcl = tree.Acls.Restricting(tree.Store[parentSlot].AclId);
        context.Report(WatchEventType.NodeDeleted, path, tree.Acls.Restricting(deleted.AclId), parentAcl);
    }
}
