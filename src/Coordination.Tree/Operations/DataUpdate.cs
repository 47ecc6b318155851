using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Quotas;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>Sets the data of a znode (<c>PrepRequestProcessor</c>, <c>OpCode.setData</c>).</summary>
internal static class DataUpdate
{
    public static ErrorCode Apply(
        TreeState tree, in WriteContext context, in SetDataRequest request, out SetDataResponse? answer)
    {
        answer = null;
        if (tree.Store.Find(request.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        if (!tree.Acls.Allows(znode.AclId, Permissions.Write, context.Caller))
            return ErrorCode.NoAuth;
        if (!QuotaKeeper.IsAcceptable(request.Path.Value, request.Data.Span))
            return ErrorCode.BadArguments;
        int growth = request.Data.Length - znode.DataLength;
        if (!tree.Quotas.Admits(context.Zxid, request.Path.Value, growth, znodes: 0))
            return ErrorCode.QuotaExceeded;
        if (!Versions.Matches(znode.Version, request.Version))
            return ErrorCode.BadVersion;

        int version = Versions.Next(znode.Version);
        long zxid = context.Zxid.Value;
        Znode next = znode;
        if (!tree.Store.TryOverwrite(slot, znode, request.Data.Span, version, zxid, context.TimeMs))
        {
            RecordSegments? segments = zxid - znode.Mzxid >= RecordSegments.LongLifeZxids ? tree.Store.Segments : null;
            next = znode.WithData(request.Data.Span, NoData.Is(request.Data), version, zxid, context.TimeMs, segments);
            tree.Store.Replace(slot, znode, next);
        }

        tree.Quotas.Charge(request.Path.Value, growth, znodes: 0);
        context.Report(
            WatchEventType.NodeDataChanged, request.Path, tree.Acls.Restricting(next.AclId), parentAcl: null);
        answer = new SetDataResponse(next.Stat);
        return ErrorCode.Ok;
    }
}
