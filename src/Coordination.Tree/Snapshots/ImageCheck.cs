using System.Text;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Computes the digest of an image's znodes again, as loading does. The tree hashes only what changes, so it does not
/// notice damage to the memory of an old znode. A snapshot with such a znode could never be loaded.
/// </summary>
internal sealed class ImageCheck(TreeImage image)
{
    private readonly ImageDigests _digests = new(image);
    private readonly List<ulong> _pathHashes = []; // Of the last znode and its ancestors, by depth.
    private char[] _name = new char[256];
    private UInt128 _sum;
    private bool _hasWrongName;

    /// <summary>Whether the znodes so far are all znodes of the image, and none has changed.</summary>
    public bool IsSound => !_hasWrongName && _sum == image.ZnodeDigest;

    /// <summary>Adds the next znode of an <see cref="ImageWalk"/>.</summary>
    public void Add(Znode znode, int depth)
    {
        _sum += _digests.Of(znode);
        _hasWrongName |= depth > 0 && znode.PathHash != PathHash.Child(_pathHashes[depth - 1], NameOf(znode));
        if (depth == _pathHashes.Count)
            _pathHashes.Add(znode.PathHash);
        else
            _pathHashes[depth] = znode.PathHash;
    }

    private ReadOnlySpan<char> NameOf(Znode znode)
    {
        if (!znode.HasAsciiName)
            return znode.NameText;
        if (_name.Length < znode.Name.Length)
            _name = new char[znode.Name.Length];
        Ascii.ToUtf16(znode.Name, _name, out int length);
        return _name.AsSpan(0, length);
    }
}
