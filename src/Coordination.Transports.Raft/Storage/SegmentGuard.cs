namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Finds that the open segment was deleted, moved or replaced by a copy. Writes to it go on succeeding, but no start
/// would find them. With few writes the log needs no new file for days, so nothing else would show it.
/// </summary>
internal sealed class SegmentGuard(IStorage storage, TimeProvider time)
{
    // A look takes some microseconds, which a busy log should not pay for each sync.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private (long Number, Func<bool> IsInPlace)? _followed;
    private long _lookedAt;

    /// <summary>Call it after a sync of the segment, before the writes are answered.</summary>
    /// <exception cref="StorageException">The segment's name no longer leads to the file that is written.</exception>
    public void CheckIfDue(in SegmentHeader segment)
    {
        if (_followed?.Number != segment.Number || time.GetElapsedTime(_lookedAt) >= Interval)
            Check(segment);
    }

    /// <summary>Like <see cref="CheckIfDue"/>, but at once. Call it before the log leaves the segment.</summary>
    public void Check(in SegmentHeader segment)
    {
        if (_followed is not { } followed || followed.Number != segment.Number)
            _followed = followed = (segment.Number, storage.Follow(segment.Name));
        _lookedAt = time.GetTimestamp();
        if (followed.IsInPlace())
            return;
        throw new StorageException(StorageFault.Failed,
            $"{storage.Locate(segment.Name)} was moved, deleted or replaced while the replica ran.")
        {
            IsDisplaced = true,
        };
    }
}
