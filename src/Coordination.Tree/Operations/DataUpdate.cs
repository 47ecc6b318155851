using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Requests;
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
        ref readonly ZnodeHeader header = ref znode.Fields;
        if (!tree.Acls.Allows(header.AclId, Permissions.Write, context.Caller))
            return ErrorCode.NoAuth;
        string path = request.Path.Value;
        ReadOnlySpan<byte> data = request.Data.Span;
        if (!QuotaKeeper.IsAcceptable(path, data))
            return ErrorCode.BadArguments;
        int growth = data.Length - header.DataBytes;
        if (!tree.Quotas.Admits(context.Zxid, path, growth, znodes: 0))
            return ErrorCode.QuotaExceeded;
        if (!Versions.Matches(header.Version, request.Version))
            return ErrorCode.BadVersion;

        int version = Versions.Next(header.Version);
        if (!tree.Store.TryOverwrite(slot, znode, data, version, context.Zxid.Value, context.TimeMs))
            znode = WriteRecord(tree.Store, context, znode, request.Data, version);

        tree.Quotas.Charge(path, growth, znodes: 0);
        context.Report(
            WatchEventType.NodeDataChanged, request.Path, tree.Acls.Restricting(header.AclId), parentAcl: null);
        answer = new SetDataResponse(znode.Stat);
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
