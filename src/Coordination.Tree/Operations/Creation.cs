using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Quotas;
using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>Creates a znode. The checks have the order of <c>PrepRequestProcessor.pRequest2TxnCreate</c>.</summary>
internal static class Creation
{
    /// <summary>
    /// The largest number in five of the eight bytes of the owner (<c>EphemeralType.TTL</c>): about 34 years.
    /// </summary>
    public const long LongestTimeToLiveMs = 0xff_ffff_ffff;

    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static ErrorCode Apply(
        TreeState tree, in WriteContext context, in CreateRequest request, out CreateResponse? answer)
    {
        answer = null;
        if (!HasValidArguments(request))
            return ErrorCode.BadArguments;
        if (request.Mode.IsEphemeral() && context.Session == SessionId.None)
            return ErrorCode.SessionExpired;
        if (!AclRules.TryResolve(request.Acl, context.Caller, out IReadOnlyList<Acl> acl))
            return ErrorCode.InvalidAcl;

        string path = request.Path.Value;
        int nameStart = path.LastIndexOf('/') + 1;
        if (FindParent(tree, path, nameStart, out int parentSlot) is not { } parent)
            return ErrorCode.NoNode;
        if (!tree.Acls.Allows(parent.AclId, Permissions.Create, context.Caller))
            return ErrorCode.NoAuth;

        if (request.Mode.IsSequential())
            path = Numbered(tree, path, parent);
        ReadOnlySpan<char> name = path.AsSpan(nameStart);
        ulong pathHash = PathHash.Child(parent.PathHash, name);
        // An empty name stands for the root, which always exists.
        if (name.IsEmpty || tree.Store.HasChild(parent, pathHash, name))
            return ErrorCode.NodeExists;
        if (parent.Kind == ZnodeKind.Ephemeral)
            return ErrorCode.NoChildrenForEphemerals;
        if (!QuotaKeeper.IsAcceptable(path, request.Data.Span))
            return ErrorCode.BadArguments;
        if (!tree.Quotas.Admits(context.Zxid, path, request.Data.Length, znodes: 1))
            return ErrorCode.QuotaExceeded;

        var header = new ZnodeHeader(pathHash, parentSlot, tree.Acls.Intern(acl), context.Zxid.Value, context.TimeMs);
        var znode = new Znode(name, request.Data.Span, header, NoData.Is(request.Data), tree.Store.Segments);
        if (request.Mode != CreateMode.Persistent)
            znode = WithMode(znode, request, context.Session);
        tree.Store.CountCreation(parentSlot, context.Zxid.Value);
        tree.Quotas.Created(path, tree.Store.Link(znode));

        ZPath created = request.Mode.IsSequential() ? ZPath.Trusted(path) : request.Path;
        IReadOnlyList<Acl>? parentAcl = tree.Acls.Restricting(parent.AclId);
        context.Report(WatchEventType.NodeCreated, created, tree.Acls.Restricting(znode.AclId), parentAcl);
        answer = new CreateResponse(created, znode.Stat);
        return ErrorCode.Ok;
    }

    /// <summary>Returns the path of the znode, if this request is the next command and succeeds.</summary>
    public static ZPath PredictPath(TreeState tree, in CreateRequest request)
    {
        string path = request.Path.Value;
        return request.Mode.IsSequential() && FindParent(tree, path, path.LastIndexOf('/') + 1, out _) is { } parent
            ? ZPath.Trusted(Numbered(tree, path, parent))
            : request.Path;
    }

    /// <summary>Whether the mode, the path and the time to live match.</summary>
    public static bool HasValidArguments(in CreateRequest request)
    {
        if (request.Mode is < CreateMode.Persistent or > CreateMode.PersistentSequentialWithTtl)
            return false;
        if (request.Path.IsPrefixOnly && !request.Mode.IsSequential())
            return false;
        return request.Mode.HasTimeToLive()
            ? request.TimeToLiveMs is > 0 and <= LongestTimeToLiveMs
            : request.TimeToLiveMs == 0;
    }

    private static Znode? FindParent(TreeState tree, string path, int nameStart, out int slot) =>
        tree.Store.FindParent(path.AsSpan(0, Math.Max(1, nameStart - 1)), out slot);

    private static string Numbered(TreeState tree, string path, Znode parent) =>
        Versions.Sequential(path, unchecked(parent.Creates + tree.Settings.SequenceOffset));

    private static Znode WithMode(Znode znode, in CreateRequest request, SessionId session) => request.Mode switch
    {
        CreateMode.Ephemeral or CreateMode.EphemeralSequential =>
            znode.With(new() { Pzxid = znode.Czxid, Kind = ZnodeKind.Ephemeral, Owner = session.Value }),
        CreateMode.Container =>
            znode.With(new() { Pzxid = znode.Czxid, Kind = ZnodeKind.Container }),
        CreateMode.PersistentWithTtl or CreateMode.PersistentSequentialWithTtl =>
            znode.With(new() { Pzxid = znode.Czxid, Kind = ZnodeKind.Ttl, Owner = request.TimeToLiveMs }),
        _ => znode,
    };
}
