using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Decides when applied entries leave the memory although no snapshot has them. Writes can come faster than snapshots
/// are written, so snapshots alone do not limit the log. The disk keeps these entries for the next start. A member that
/// lacks them gets a new snapshot. Only the applier's thread uses this class.
/// </summary>
/// <param name="stepBytes">See <see cref="SnapshotPolicy.BytesPerTrim"/>.</param>
internal sealed class LogTrimming(long stepBytes)
{
    private long _bytes; // Of the entries after the mark.
    private long _mark;

    /// <summary>Counts applied entries. Returns the index up to which to trim the log now; else null.</summary>
    /// <remarks>The index is one step old. With enough memory, a snapshot has removed those entries before.</remarks>
    public long? OnApplied(ReadOnlySpan<Entry> entries)
    {
        _bytes += Backlog.SizeOf(entries);
        if (_bytes < stepBytes)
            return null;
        long earlier = _mark;
        (_mark, _bytes) = (entries[^1].Index, 0);
        return earlier > 0 ? earlier : null;
    }
}
