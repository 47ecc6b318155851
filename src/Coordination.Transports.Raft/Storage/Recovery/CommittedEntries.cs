using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Reads committed entries from the ended segments of a log. It has one piece of a segment in memory, however long the
/// log is, and does not change the disk.
/// </summary>
/// <remarks>
/// A log that ends after any batch has a state that the core has had. So at the end of each piece, the entries up to
/// its commit index are final. Later ones wait for the next piece, which may replace them.
/// </remarks>
/// <param name="storage">The directory of the log.</param>
/// <param name="segments">The headers of all segments: see <see cref="SegmentChain"/>.</param>
internal sealed class CommittedEntries(IStorage storage, IReadOnlyList<SegmentHeader> segments)
{
    /// <summary>The last index that can be read.</summary>
    public long LastIndex => FinalIn(segments[^1].State);

    /// <summary>Reads the entries after a snapshot. Returns false if the log does not continue that snapshot.</summary>
    /// <param name="snapshot">The position of the snapshot.</param>
    /// <param name="last">The last index to read, after the snapshot and at most <see cref="LastIndex"/>.</param>
    /// <param name="take">Gets the entries in their order. They and their payloads are valid until it returns.</param>
    /// <exception cref="StorageException">A segment cannot be read.</exception>
    public bool TryRead(LogPosition snapshot, long last, Action<ReadOnlyMemory<Entry>> take)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(last, LastIndex);
        int at = segments.Count - 2;
        if (at < 0)
            return false;
        while (at > 0 && segments[at].State.Last.Index >= snapshot.Index)
            at--;
        var replay = new LogReplay(segments[at].State, capacity: 0);
        var pieces = new SegmentPieces(storage);
        (LogPosition start, LogPosition taken) = (replay.State.Last, snapshot);

        // Never the newest segment, as its header has the last index. Opening the log replaces that segment meanwhile.
        for (; taken.Index < last && at < segments.Count - 1; at++)
        {
            if (!pieces.TryRead(segments[at], segments[at + 1], TakePiece) || replay.State != segments[at + 1].State)
                return false;
        }

        return taken.Index == last;

        bool TakePiece(ArraySegment<byte> batches, int offset)
        {
            replay.Add(storage.Locate(segments[at].Name), batches, offset);
            long final = Math.Min(FinalIn(replay.State), last);
            if (final > taken.Index && !TryTake(replay, start, ref taken, final, take))
                return false;
            replay.KeepFrom(final < last ? final : long.MaxValue);
            return true;
        }
    }

    // The commit index may be ahead of the last entry: see LogRecovery.ToLog.
    private static long FinalIn(in LogState state) => Math.Min(state.HardState.Commit, state.Last.Index);

    private static bool TryTake(
        LogReplay replay, LogPosition start, ref LogPosition taken, long final, Action<ReadOnlyMemory<Entry>> take)
    {
        ReadOnlyMemory<Entry> entries = replay.Entries;
        long first = taken.Index + 1 - replay.FirstIndex;

        // A snapshot has no entry of its own in the log if the log begins after it, or if another replica has sent it.
        bool isContinued = first == 0
            ? taken == start || taken == replay.State.NewerSnapshot || taken == replay.State.OlderSnapshot
            : first > 0 && taken == entries.Span[(int)first - 1].Position;
        if (!isContinued)
            return false;
        entries = entries.Slice((int)first, (int)(final - taken.Index));
        taken = entries.Span[^1].Position;
        take(entries);
        return true;
    }
}
