using System.Runtime.CompilerServices;
using Coordination.Tree.Digests;
using Coordination.Tree.Security;

namespace Coordination.Tree.Znodes;

/// <summary>
/// The part of a znode in the state digest. It is the sum of three hashes, one for each group of fields that change
/// together. So the creation of a child does not hash the data of its parent.
/// </summary>
/// <remarks>Each hash includes the hash of the path, so equal znodes at different paths differ.</remarks>
internal sealed class ZnodeDigest(AclTable acls)
{
    private const ulong DataTerm = 1;
    private const ulong ChildrenTerm = 2;
    private const ulong IdentityTerm = 3;

    public UInt128 Of(Znode znode) => Of(znode, acls.HashOf(znode.AclId));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static UInt128 Of(Znode znode, ulong aclHash) =>
        DataOf(znode) + ChildrenOf(znode) + IdentityOf(znode, aclHash);

    /// <summary>
    /// Returns the change of the digest when a record replaces another one of the same znode, without that of
    /// <see cref="DataOf"/>.
    /// </summary>
    public UInt128 DifferenceBesidesData(Znode before, Znode after)
    {
        UInt128 difference = 0;
        if (before.Creates != after.Creates || before.Pzxid != after.Pzxid)
            difference += ChildrenOf(after) - ChildrenOf(before);
        if (before.AclId != after.AclId || before.Aversion != after.Aversion)
            difference += IdentityOf(after) - IdentityOf(before);
        return difference;
    }

    /// <summary>Returns the hash of the data and of what changes with it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static UInt128 DataOf(Znode znode)
    {
        ref readonly ZnodeHeader header = ref znode.Fields;
        var hash = new Hash128(header.PathHash ^ DataTerm);
        hash.Add(znode.DataSpan);
        hash.Add(header.Mzxid, header.MtimeMs);
        hash.Add(header.Version, header.HasNoData ? 0 : (long)DataTerm);
        return hash.Value;
    }

    /// <summary>
    /// Returns the hash of the counters of children. It is 0 for a znode that never had a child, with or without an
    /// extension.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static UInt128 ChildrenOf(Znode znode)
    {
        if (znode.Extension is not { } extension || (extension.Creates == 0 && extension.Pzxid == znode.Czxid))
            return 0;

        var hash = new Hash128(znode.PathHash ^ ChildrenTerm);
        hash.Add(extension.Pzxid, extension.Creates);
        return hash.Value;
    }

    private UInt128 IdentityOf(Znode znode) => IdentityOf(znode, acls.HashOf(znode.AclId));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static UInt128 IdentityOf(Znode znode, ulong aclHash)
    {
        ref readonly ZnodeHeader header = ref znode.Fields;
        var hash = new Hash128(header.PathHash ^ IdentityTerm);
        hash.Add(header.Czxid, header.CtimeMs);
        hash.Add(znode.Owner, ((long)znode.Kind << 32) | (uint)znode.Aversion);
        hash.Add(aclHash, IdentityTerm);
        return hash.Value;
    }
}
