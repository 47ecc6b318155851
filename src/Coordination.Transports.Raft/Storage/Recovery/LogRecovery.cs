using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>Reads a log, and refuses one that has lost durable data. It does not change the disk.</summary>
internal sealed class LogRecovery
{
    // An installed snapshot skips any number of entries, so the headers may promise more than there are.
    private const int MostExpected = 2_000_000;

    private readonly IStorage _storage;
    private readonly LogReplay _replay;
    private readonly long _durableBatch;

    private LogRecovery(DataDirectory directory, List<SegmentHeader> segments, long durableBatch, long firstNeeded)
    {
        _storage = directory.Storage;
        int first = Math.Max(0, SegmentOf(firstNeeded, segments));
        long known = Math.Clamp(segments[^1].State.Last.Index - segments[first].State.Last.Index, 0, MostExpected);
        _replay = new LogReplay(segments[first].State, capacity: (int)(known + (known / 4)));
        _durableBatch = durableBatch;
        Segments = segments;
        ReadOlder(first);
        Newest = SegmentScan.Read(_storage, segments[^1]);
        IsTorn = Judge(Newest, hasLaterSegment: false) == TailVerdict.Torn;

        // The entries refer to this copy, which is also written to the disk.
        segments[^1] = segments[^1] with { Nonce = directory.Options.NewNonce() };
        Image = Newest.CopyFor(segments[^1].Nonce);
        _replay.Add(Newest, Image);
    }

    /// <summary>
    /// The headers of all segments. The newest segment is to be written again, so its header has a new nonce.
    /// </summary>
    public List<SegmentHeader> Segments { get; }

    /// <summary>The newest segment as it was found.</summary>
    public SegmentScan Newest { get; }

    /// <summary>The new first bytes of the newest segment: room for its header, then its valid batches.</summary>
    public byte[] Image { get; }

    /// <summary>Whether the newest segment ends in an incomplete batch.</summary>
    public bool IsTorn { get; }

    public LogState State => _replay.State;

    /// <param name="directory">The directory of the log.</param>
    /// <param name="durableBatch">The last batch that the mark knows to be durable.</param>
    /// <param name="firstNeeded">The segments that end before this entry are only checked.</param>
    public static LogRecovery Read(DataDirectory directory, long durableBatch, long firstNeeded) =>
        Read(directory, SegmentChain.Find(directory), durableBatch, firstNeeded);

    /// <summary>As the method above, but the segments that end before the entry may be damaged or missing.</summary>
    public static LogRecovery ReadEnd(DataDirectory directory, long durableBatch, long firstNeeded)
    {
        SegmentChain chain = SegmentChain.Find(directory);
        return SegmentOf(firstNeeded, chain.Segments) is >= 0 and var first
            ? new LogRecovery(directory, chain.Segments[first..], durableBatch, firstNeeded)
            : Read(directory, chain, durableBatch, firstNeeded);
    }

    public RecoveredLog ToLog()
    {
        ArraySegment<Entry> entries = _replay.Entries;
        LogPosition start = State.OlderSnapshot;
        if (_replay.FirstIndex > start.Index + 1) // The first segments were only checked.
            start = entries.Count > 0 ? entries[0].Position : State.Last;
        int covered = (int)(start.Index + 1 - _replay.FirstIndex);
        HardState hardState = State.HardState;

        // The commit index is written along with entries. So it may lag behind a snapshot. It may also be ahead of the
        // last entry, because later entries were not written any more; then all written entries are committed.
        long commit = Math.Min(Math.Max(hardState.Commit, State.NewerSnapshot.Index), State.Last.Index);

        // An installed snapshot may have a later term than the hard state, which is written after it.
        if (hardState.Term < State.Last.Term)
            hardState = new HardState(State.Last.Term, Vote: 0, commit);
        return new RecoveredLog(
            hardState with { Commit = commit },
            start,
            State.NewerSnapshot,
            entries[Math.Clamp(covered, 0, entries.Count)..],
            IsTorn ? $"{Newest.Path} ends at offset {Newest.End} in a batch that was never finished." : null);
    }

    private static LogRecovery Read(DataDirectory directory, SegmentChain chain, long durableBatch, long firstNeeded)
    {
        var recovery = new LogRecovery(directory, chain.Segments, durableBatch, firstNeeded);

        // After a truncation, a segment can begin at a lower index than the one before it.
        long first = Math.Min(chain.Segments.Min(segment => segment.State.Last.Index) + 1, recovery._replay.FirstIndex);
        return first <= recovery.State.OlderSnapshot.Index + 1 ? recovery : throw chain.Gap;
    }

    // Returns -1 if the entry lies before all segments.
    private static int SegmentOf(long index, List<SegmentHeader> segments) =>
        segments.FindLastIndex(segment => segment.State.Last.Index < index);

    private void ReadOlder(int first)
    {
        var pieces = new SegmentPieces(_storage);
        foreach ((int index, SegmentHeader next) in Segments.Skip(1).Index())
        {
            bool isNeeded = index >= first;
            if (!isNeeded && pieces.TryRead(Segments[index], next))
                continue;

            SegmentScan segment = SegmentScan.Read(_storage, Segments[index]);
            if (!segment.IsEnded)
                Judge(segment, hasLaterSegment: true);
            if (isNeeded)
                _replay.Add(segment, segment.Bytes);
            if (next.LastBatch != segment.LastBatch || (isNeeded && next.State != State))
            {
                throw new StorageException(StorageFault.Damaged,
                    $"{_storage.Locate(next.Name)} does not continue {segment.Path}, which ends at {segment.End}.");
            }
        }
    }

    private TailVerdict Judge(SegmentScan segment, bool hasLaterSegment)
    {
        TailVerdict verdict = segment.Judge(_durableBatch, hasLaterSegment);
        if (verdict != TailVerdict.Damaged)
            return verdict;
        long batch = segment.LastBatch + 1;
        throw new StorageException(StorageFault.Damaged, segment.IsEnded
            ? $"{_storage.Locate(SegmentName.Of(batch))} is missing: batch {batch} was durable, and {segment.Path} "
                + $"ends before it, at offset {segment.End}."
            : $"{segment.Path} is damaged at offset {segment.End}: batch {batch} was durable, "
                + "but is not valid any more.");
    }
}
