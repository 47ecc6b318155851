using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>The znodes in which an image differs from an earlier one of the same tree.</summary>
/// <remarks>
/// Two images share every page of slots that was not written between them, and every record that was not replaced. So
/// the tree need not record its changes, and they are found without reading an unchanged znode.
/// </remarks>
internal sealed class TreeChanges
{
    private readonly ImageDigests _earlierDigests;
    private readonly ImageDigests _laterDigests;
    private UInt128 _digest; // Of the earlier znodes with the changes so far.
    private long _recordBytes;

    private TreeChanges(TreeImage earlier, TreeImage image)
    {
        (Image, _digest) = (image, earlier.ZnodeDigest);
        (Removed, Written) = (new ChangedPaths(earlier), new ChangedPaths(image));
        (_earlierDigests, _laterDigests) = (new ImageDigests(earlier), new ImageDigests(image));
    }

    /// <summary>The later image.</summary>
    public TreeImage Image { get; }

    /// <summary>The znodes that only the earlier image has. Others may have their paths now.</summary>
    public ChangedPaths Removed { get; }

    /// <summary>The znodes of the later image that are new or changed.</summary>
    public ChangedPaths Written { get; }

    private long Bytes => _recordBytes + Removed.Length + Written.Length;

    /// <summary>
    /// Compares two images. Returns null if the changes are too large. Also returns null if they do not lead from the
    /// digest of one image to that of the other, as such changes could never be loaded.
    /// </summary>
    /// <param name="earlier">The earlier image.</param>
    /// <param name="image">The later image.</param>
    /// <param name="mostBytes">The limit for the records and paths of the changed znodes, in bytes.</param>
    public static TreeChanges? Find(TreeImage earlier, TreeImage image, long mostBytes)
    {
        var changes = new TreeChanges(earlier, image);
        for (int page = 0; page < Math.Max(earlier.Pages.Length, image.Pages.Length); page++)
        {
            Znode[] before = ZnodeSlots.PageOrEmpty(earlier.Pages, page);
            Znode[] after = ZnodeSlots.PageOrEmpty(image.Pages, page);
            for (int i = 0; before != after && i < after.Length; i++)
            {
                if (before[i].IsExactly(after[i]))
                    continue;
                if (!changes.TryAdd(before[i], after[i]) || changes.Bytes > mostBytes)
                    return null;
            }
        }

        changes.Removed.Sort();
        changes.Written.Sort();
        return changes._digest == image.ZnodeDigest ? changes : null;
    }

    private static int SizeOf(Znode znode) => znode.IsNone ? 0 : znode.RecordBytes;

    // The two have had the same slot.
    private bool TryAdd(Znode before, Znode after)
    {
        _digest = unchecked(_digest - _earlierDigests.Of(before) + _laterDigests.Of(after));
        _recordBytes += Math.Max(SizeOf(before), SizeOf(after));
        bool isRemoved = !before.IsNone
            && (after.IsNone || before.Czxid != after.Czxid || before.PathHash != after.PathHash);
        return (!isRemoved || Removed.TryAdd(before)) && (after.IsNone || Written.TryAdd(after));
    }
}
