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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public UInt128 Of(Znode znode) => DataOf(znode) + ChildrenOf(znode) + IdentityOf(znode);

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
        var hash = new Hash128(znode.PathHash ^ DataTerm);
        hash.Add(znode.DataSpan);
        hash.Add(znode.Mzxid, znode.MtimeMs);
        hash.Add(znode.Version, znode.HasNoData ? 0 : (long)DataTerm);
        return hash.Value;
    }

    /// <summary>
    /// Returns the hash of the counters of children. It is 0 for a znode that never had a child, with or without an
    /// extension.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static UInt128 ChildrenOf(Znode znode)
    {
        if (znode.Creates == 0 && znode.Pzxid == znode.Czxid)
            return 0;

        var hash = new Hash128(znode.PathHash ^ ChildrenTerm);
        hash.Add(znode.Pzxid, znode.Creates);
        return hash.Value;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private UInt128 IdentityOf(Znode znode)
    {
        var hash = new Hash128(znode.PathHash ^ IdentityTerm);
        hash.Add(znode.Czxid, znode.CtimeMs);
        hash.Add(znode.Owner, ((long)znode.Kind << 32) | (uint)znode.Aversion);
        hash.Add(acls.HashOf(znode.AclId), IdentityTerm);
        return hash.Value;
    }
}
