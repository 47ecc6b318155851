using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Commands;
using Coordination.Tree.Quotas;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>Sets the data of a znode (<c>PrepRequestProcessor</c>, <c>OpCode.setData</c>).</summary>
internal static class DataUpdate
{
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static ErrorCode Apply(
        TreeState tree, in WriteContext context, in SetDataRequest request, out SetDataResponse? answer)
    {
        answer = null;
        if (tree.Store.Find(request.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        ErrorCode code = Write(tree, context, request.Path.Value, request.Data, request.Version, slot, ref znode);
        if (code != ErrorCode.Ok)
            return code;

        context.Report(
            WatchEventType.NodeDataChanged, request.Path, tree.Acls.Restricting(znode.AclId), parentAcl: null);
        answer = new SetDataResponse(znode.Stat);
        return ErrorCode.Ok;
    }

    /// <summary>Does the same for a set in a reused object.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // As above.
    public static ErrorCode Apply(
        TreeState tree, in WriteContext context, ReusedSet set, bool isAnswerKept, out Response? answer)
    {
        answer = null;
        if (tree.Store.Find(set.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        ErrorCode code = Write(tree, context, set.Path, set.Data, set.Version, slot, ref znode);
        if (code != ErrorCode.Ok)
            return code;

        if (!set.IsReplayed)
        {
            ZPath path = tree.Store.SharePath(znode, set.Path);
            context.Report(WatchEventType.NodeDataChanged, path, tree.Acls.Restricting(znode.AclId), parentAcl: null);
        }

        if (!set.IsReplayed || isAnswerKept)
            answer = new SetDataResponse(znode.Stat);
        return ErrorCode.Ok;
    }

    // Checks and sets a znode that was found. The znode becomes the new record.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ErrorCode Write(
        TreeState tree, in WriteContext context, ReadOnlySpan<char> path, ReadOnlyMemory<byte> sent, int expected,
        int slot, ref Znode znode)
    {
        ref readonly ZnodeHeader header = ref znode.Fields;
        if (!tree.Acls.Allows(header.AclId, Permissions.Write, context.Caller))
            return ErrorCode.NoAuth;
        ReadOnlySpan<byte> data = sent.Span;
        if (!QuotaKeeper.IsAcceptable(path, data))
            return ErrorCode.BadArguments;
        int growth = data.Length - header.DataBytes;
        if (!tree.Quotas.Admits(context.Zxid, path, growth, znodes: 0))
            return ErrorCode.QuotaExceeded;
        if (!Versions.Matches(header.Version, expected))
            return ErrorCode.BadVersion;

        int version = Versions.Next(header.Version);
        if (!tree.Store.TryOverwrite(slot, znode, data, version, context.Zxid.Value, context.TimeMs))
            znode = WriteRecord(tree.Store, context, znode, sent, version);
        tree.Quotas.Charge(path, growth, znodes: 0);
        return ErrorCode.Ok;
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each set in place too.
    private static Znode WriteRecord(
        ZnodeStore store, in WriteContext context, Znode znode, ReadOnlyMemory<byte> data, int version)
    {
        long zxid = context.Zxid.Value;
        RecordSegments? segments = zxid - znode.Mzxid >= RecordSegments.LongLifeZxids ? store.Segments : null;
        Znode next = znode.WithData(data.Span, NoData.Is(data), version, zxid, context.TimeMs, segments);
        store.Replace(znode.Slot, znode, next);
        return next;
    }
}
