using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Computes the digests of an image's znodes. It needs nothing of the changing tree.</summary>
internal sealed class ImageDigests(TreeImage image)
{
    private readonly ulong?[] _aclHashes = new ulong?[image.Acls.Length];

    /// <summary>Returns the part of a znode in the digest; 0 for a free slot.</summary>
    public UInt128 Of(Znode znode) =>
        znode.IsNone ? 0 : ZnodeDigest.Of(znode, _aclHashes[znode.AclId] ??= AclTable.HashOf(image.Acls[znode.AclId]));
}
