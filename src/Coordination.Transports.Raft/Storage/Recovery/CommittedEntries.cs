using Coordination.Raft;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Reads committed entries from the ended segments of a log. It has two segments in memory, however long the log is,
/// and does not change the disk.
/// </summary>
/// <remarks>
/// A log that ends after any batch has a state that the core has had. So at the end of each segment, the entries up to
/// its commit index are final. Later ones wait for the next segment, which may replace them.
/// </remarks>
/// <param name="directory">The directory of the log.</param>
/// <param name="segments">The headers of all segments: see <see cref="SegmentChain"/>.</param>
internal sealed class CommittedEntries(DataDirectory directory, IReadOnlyList<SegmentHeader> segments)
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
        var following = new LogReplay(default, capacity: 0);
        (LogPosition start, LogPosition taken) = (replay.State.Last, snapshot);
        byte[]? spare = null;
        for (Ahead<SegmentScan>? next = Begin(at, replay, spare); next is not null;)
        {
            SegmentScan segment = next.Result;
            at++;
            if (!segment.IsEnded || segment.LastBatch != segments[at].LastBatch || replay.State != segments[at].State)
                return false;

            long final = Math.Min(FinalIn(replay.State), last);
            next = final < last ? Begin(at, following.ContinueFrom(replay, final), spare) : null;
            if (final > taken.Index && !TryTake(replay, start, ref taken, final, take))
                return false;
            (replay, following, spare) = (following, replay, segment.Bytes);
        }

        return taken.Index == last;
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

    // Never the newest segment, as its header has the last index. Opening the log replaces that segment meanwhile.
    private Ahead<SegmentScan> Begin(int at, LogReplay into, byte[]? spare) => new(directory.Options.Background, () =>
    {
        SegmentScan segment = SegmentScan.Read(directory.Storage, segments[at], spare);
        into.Add(segment, segment.Bytes);
        return segment;
    });
}
