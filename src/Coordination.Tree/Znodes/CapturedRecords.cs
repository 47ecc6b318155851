namespace Coordination.Tree.Znodes;

/// <summary>Tells which records an image may have, and counts those that only images still have.</summary>
internal sealed class CapturedRecords
{
    private long _zxid = long.MinValue; // Of the newest image.

    /// <summary>
    /// The size of the records that the tree has given up while its newest image had them, in bytes. No command lowers
    /// it. The gain since an image was taken estimates the memory that it takes to keep this image.
    /// </summary>
    public long OutlivedBytes { get; private set; }

    public void OnCaptured(Zxid last) => _zxid = last.Value;

    /// <summary>Lets all records change in place again. Call it only if no image will be read any more.</summary>
    public void ForgetImages() => _zxid = long.MinValue;

    /// <summary>Notes that the tree has got back all records that it gave up since it had this count.</summary>
    public void OnRolledBack(long outlivedBytes) => OutlivedBytes = outlivedBytes;

    public bool Has(in ZnodeHeader header) => header.Mzxid <= _zxid;

    public void OnRemoved(in ZnodeHeader header)
    {
        if (Has(header))
            OutlivedBytes += header.RecordBytes;
    }

    public void OnReplaced(in ZnodeHeader before, in ZnodeHeader after)
    {
        // The usage of a quota changes with every write below it, and always keeps its zxid.
        if (before.Mzxid != after.Mzxid || before.AclId != after.AclId)
            OnRemoved(before);
    }
}
