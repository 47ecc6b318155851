using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>
/// The operations that change nothing (<c>FinalRequestProcessor</c>). If a znode does not exist, the error is NoNode,
/// whatever the permissions are.
/// </summary>
internal static class Reads
{
    /// <summary>
    /// Requires the permission to read if the znode exists, as ZooKeeper since 3.8.4 (ZOOKEEPER-2590).
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static ErrorCode Exists(
        TreeState tree, Identities caller, in ExistsRequest request, out ExistsResponse? answer)
    {
        ErrorCode code = Find(tree, caller, request.Path, Permissions.Read, out Znode znode);
        answer = znode.IsNone ? null : new ExistsResponse(znode.Stat);
        return code;
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static ErrorCode GetData(
        TreeState tree, Identities caller, in GetDataRequest request, out GetDataResponse? answer)
    {
        answer = tree.Store.FindOpenAnswer(request.Path);
        return answer is not null ? ErrorCode.Ok : ReadData(tree, caller, request, out answer);
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each kept answer too.
    private static ErrorCode ReadData(
        TreeState tree, Identities caller, in GetDataRequest request, out GetDataResponse? answer)
    {
        ErrorCode code = Find(tree, caller, request.Path, Permissions.Read, out Znode znode);
        answer = znode.IsNone ? null : tree.Store.AnswerGet(znode);
        return code;
    }

    /// <summary>
    /// Reads what <see cref="GetData"/> answers, without an object for it. Returns false if that is an error.
    /// </summary>
    /// <param name="tree">The tree.</param>
    /// <param name="caller">The identities of the client.</param>
    /// <param name="path">Text that begins with a slash. It need not be a valid path.</param>
    /// <param name="data">The data. It is valid only until the next command.</param>
    /// <param name="stat">The metadata.</param>
    public static bool TryGetData(
        TreeState tree, Identities caller, ReadOnlySpan<char> path, out ReadOnlyMemory<byte> data, out Stat stat)
    {
        if (tree.Store.Find(path, out _) is { } znode && tree.Acls.Allows(znode.AclId, Permissions.Read, caller))
        {
            data = znode.LentData;
            stat = znode.Stat;
            return true;
        }

        data = default;
        stat = default;
        return false;
    }

    public static ErrorCode GetChildren(
        TreeState tree, Identities caller, in GetChildrenRequest request, out GetChildrenResponse? answer)
    {
        answer = null;
        ErrorCode code = Find(tree, caller, request.Path, Permissions.Read, out Znode znode);
        if (znode.IsNone)
            return code;
        if (request.MostAnswerBytes > 0 && ResponseSize.OfRead(znode, isList: true) > request.MostAnswerBytes)
            return ErrorCode.MarshallingError;

        answer = new GetChildrenResponse(tree.Store.NamesOfChildren(znode), znode.Stat);
        return ErrorCode.Ok;
    }

    /// <summary>Clients without <see cref="Permissions.Admin"/> do not see the hashes of digests.</summary>
    public static ErrorCode GetAcl(
        TreeState tree, Identities caller, in GetAclRequest request, out GetAclResponse? answer)
    {
        answer = null;
        ErrorCode code = Find(tree, caller, request.Path, Permissions.Read | Permissions.Admin, out Znode znode);
        if (znode.IsNone)
            return code;

        IReadOnlyList<Acl> acl = tree.Acls[znode.AclId];
        bool mayAdminister = tree.Acls.Allows(znode.AclId, Permissions.Admin, caller);
        answer = new GetAclResponse(mayAdminister ? acl : AclRules.Masked(acl), znode.Stat);
        return ErrorCode.Ok;
    }

    public static ErrorCode CountAll(
        TreeState tree, Identities caller, in GetAllChildrenNumberRequest request,
        out GetAllChildrenNumberResponse? answer)
    {
        ErrorCode code = Find(tree, caller, request.Path, Permissions.Read, out Znode znode);
        int own = PlantedBugs.IsOn(PlantedBugs.CountsItself) ? 1 : 0;
        answer = znode.IsNone ? null : new GetAllChildrenNumberResponse(tree.Store.CountBelow(znode) + own);
        return code;
    }

    /// <summary>
    /// Returns the ephemeral znodes of the session in the order of their paths. The prefix is compared as text, as in
    /// ZooKeeper: <c>/a</c> also matches <c>/ab</c>.
    /// </summary>
    public static ErrorCode GetEphemerals(
        TreeState tree, SessionId session, in GetEphemeralsRequest request, out GetEphemeralsResponse answer)
    {
        string prefix = request.Prefix.Value;
        var paths = new List<ZPath>();
        foreach (int slot in tree.Store.Ephemerals.Of(session.Value))
        {
            ZPath path = tree.Store.PathOf(slot);
            if (path.Value.StartsWith(prefix, StringComparison.Ordinal))
                paths.Add(path);
        }

        paths.Sort();
        answer = new GetEphemeralsResponse(paths);
        return ErrorCode.Ok;
    }

    public static ErrorCode MultiRead(
        TreeState tree, Identities caller, in MultiReadRequest request, out MultiResponse? answer)
    {
        answer = null;
        IReadOnlyList<IRequest> operations = request.Operations ?? [];
        if (request.MostAnswerBytes > 0 && Measure(tree, caller, operations) > request.MostAnswerBytes)
            return ErrorCode.MarshallingError;

        var results = new OperationResult[operations.Count];
        for (int i = 0; i < results.Length; i++)
        {
            ErrorCode code = ReadOne(tree, caller, operations[i], out Response? body);
            results[i] = new OperationResult(operations[i]?.OpCode ?? OpCode.Error, code, body);
        }

        answer = new MultiResponse(results);
        return ErrorCode.Ok;
    }

    /// <summary>Returns the approximate length of all answers in bytes.</summary>
    public static long Measure(TreeState tree, Identities caller, IReadOnlyList<IRequest> reads)
    {
        long bytes = 0;
        for (int i = 0; i < reads.Count; i++)
        {
            (ZPath path, bool isList) = reads[i] switch
            {
                GetChildrenRequest list => (list.Path, true),
                GetDataRequest get => (get.Path, false),
                _ => (ZPath.Root, false), // This read fails, and its answer is short.
            };
            Find(tree, caller, path, Permissions.Read, out Znode znode);
            bytes += znode.IsNone ? 0 : ResponseSize.OfRead(znode, isList);
        }

        return bytes;
    }

    private static ErrorCode ReadOne(TreeState tree, Identities caller, IRequest operation, out Response? body)
    {
        ErrorCode code;
        switch (operation)
        {
            case GetDataRequest get:
                code = GetData(tree, caller, get, out GetDataResponse? data);
                body = data;
                return code;
            case GetChildrenRequest list:
                code = GetChildren(tree, caller, list, out GetChildrenResponse? children);
                body = children;
                return code;
            default:
                body = null;
                return ErrorCode.BadArguments;
        }
    }

    // There is no znode if the code is not Ok.
    private static ErrorCode Find(TreeState tree, Identities caller, ZPath path, Permissions wanted, out Znode znode)
    {
        znode = default;
        if (tree.Store.Find(path, out _) is not { } found)
            return ErrorCode.NoNode;
        if (!tree.Acls.Allows(found.AclId, wanted, caller))
            return ErrorCode.NoAuth;

        znode = found;
        return ErrorCode.Ok;
    }
}
