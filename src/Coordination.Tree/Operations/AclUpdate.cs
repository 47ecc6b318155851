using Coordination.Requests;
using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>
/// Sets the ACL of a znode (<c>PrepRequestProcessor</c>, <c>OpCode.setACL</c>). This fires no watch, and changes
/// neither mzxid nor version.
/// </summary>
internal static class AclUpdate
{
    public static ErrorCode Apply(
        TreeState tree, in WriteContext context, in SetAclRequest request, out SetAclResponse? answer)
    {
        answer = null;
        if (!AclRules.TryResolve(request.Acl, context.Caller, out IReadOnlyList<Acl> acl))
            return ErrorCode.InvalidAcl;
        if (tree.Store.Find(request.Path, out int slot) is not { } znode)
            return ErrorCode.NoNode;
        if (!tree.Acls.Allows(znode.AclId, Permissions.Admin, context.Caller))
            return ErrorCode.NoAuth;
        if (!Versions.Matches(znode.Aversion, request.AclVersion))
            return ErrorCode.BadVersion;

        Znode next = znode.WithAcl(tree.Acls.Intern(acl), Versions.Next(znode.Aversion));
        tree.Store.Replace(slot, next);
        answer = new SetAclResponse(next.Stat);
        return ErrorCode.Ok;
    }
}
