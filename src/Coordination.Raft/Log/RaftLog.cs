using Coordination.Raft.Internal;

namespace Coordination.Raft.Log;

/// <summary>The end of the log in memory: every entry after <see cref="Start"/>.</summary>
internal sealed class RaftLog
{
    /// <summary>The approximate size of an entry in memory without its payload, in bytes.</summary>
    public const int EntryBytes = 40;

    /// <summary>The size of an entry in a message without its payload, rounded up, in bytes.</summary>
    private const int EntryOverhead = 16;

    private const int LeastCompacted = 768;
    private const int LeastCompactedBytes = 1 << 20;

    private EntryChunks _entries;
    private long _uncompactedBytes; // See CompactSeldom.

    /// <param name="start">The position before the first entry.</param>
    /// <param name="entries">The entries, without a gap. The log does not change them.</param>
    public RaftLog(LogPosition start, ReadOnlySpan<Entry> entries)
    {
        Start = start;
        Commit = Applied = start.Index;
        LogPosition last = start;
        foreach (ref readonly Entry entry in entries)
        {
            RequireNext(last, entry);
            last = entry.Position;
        }

        _entries = new EntryChunks(entries);
    }

    private RaftLog(RaftLog other)
    {
        _entries = other._entries.Clone();
        Start = other.Start;
        Commit = other.Commit;
        Applied = other.Applied;
        _uncompactedBytes = other._uncompactedBytes;
    }

    public LogPosition Start { get; private set; }

    public long LastIndex => Start.Index + _entries.Count;

    public LogPosition Last => _entries.Count == 0 ? Start : this[LastIndex].Position;

    /// <summary>The last committed index. Never decreases.</summary>
    public long Commit { get; private set; }

    /// <summary>The last index that was passed to the state machine.</summary>
    public long Applied { get; private set; }

    /// <summary>The position of <see cref="Commit"/>.</summary>
    public LogPosition Committed => new(Commit, TermAt(Commit));

    public Entry this[long index] => _entries[PlaceOf(index)];

    /// <summary>The term of the entry at an index; -1 if the memory does not have it.</summary>
    public long TermAt(long index)
    {
        if (index < Start.Index || index > LastIndex)
            return -1;
        return index == Start.Index ? Start.Term : this[index].Term;
    }

    /// <summary>
    /// Whether the log has exactly this entry. If so, it also has all entries before it (Raft paper §5.3).
    /// </summary>
    public bool Has(LogPosition position) => TermAt(position.Index) == position.Term;

    /// <summary>
    /// Whether a log that ends at this position is at least as up-to-date as this one (Raft paper §5.4.1). If so, it
    /// has all committed entries of this log.
    /// </summary>
    public bool IsUpToDate(LogPosition last) =>
        last.Term > Last.Term || (last.Term == Last.Term && last.Index >= Last.Index);

    /// <summary>
    /// The newest entry up to an index whose term is at most the given one. If another log has the given term at that
    /// index, it cannot have a later entry of this log.
    /// </summary>
    public LogPosition NewestOf(long term, long index)
    {
        long at = Math.Min(index, LastIndex);
        while (at > Start.Index && TermAt(at) > term)
            at--;
        return at < Start.Index ? new(at, 0) : new(at, TermAt(at));
    }

    public void Append(Entry entry)
    {
        RequireNext(Last, entry);
        _entries.Add(entry);
    }

    /// <summary>Removes the entries from an index on.</summary>
    public void Truncate(long from)
    {
        RaftInvariantException.Require(from > Commit, "A committed entry is never truncated.");
        _entries.KeepFirst(PlaceOf(from));
    }

    /// <summary>The memory of the entries after one index and up to another, in bytes.</summary>
    public long BytesBetween(long after, long last)
    {
        long first = Math.Max(after, Start.Index) + 1;
        int count = (int)Math.Max(0, last - first + 1);
        return _entries.PayloadOf(PlaceOf(first), count) + ((long)count * EntryBytes);
    }

    /// <summary>
    /// The index up to which entries can leave the memory. The entries after it, up to the last index, are within the
    /// given number and size.
    /// </summary>
    public long FindKept(long last, int mostEntries, long mostBytes)
    {
        long from = last;
        for (long least = Math.Max(Start.Index, last - mostEntries); least < from;)
        {
            long middle = least + ((from - least) / 2);
            long bytes = BytesBetween(middle, from);
            if (bytes <= mostBytes)
                (from, mostBytes) = (middle, mostBytes - bytes);
            else
                least = middle + 1;
        }

        return from;
    }

    /// <summary>Removes the entries up to an index from memory. The state machine has them.</summary>
    public void Compact(long index)
    {
        RaftInvariantException.Require(index <= Applied, "Only applied entries can leave the log.");
        if (index <= Start.Index)
            return;
        var start = new LogPosition(index, TermAt(index));
        _entries.RemoveFirst(PlaceOf(index + 1));
        Start = start;
    }

    /// <summary>Removes the applied entries if they are many or large. Each removal copies an array.</summary>
    /// <param name="taken">The last result of <see cref="TakeCommitted"/>.</param>
    public void CompactSeldom(ReadOnlySpan<Entry> taken)
    {
        foreach (ref readonly Entry entry in taken)
            _uncompactedBytes += entry.Payload.Length;
        if (Applied - Start.Index < LeastCompacted && _uncompactedBytes < LeastCompactedBytes)
            return;
        Compact(Applied);
        _uncompactedBytes = 0;
    }

    /// <summary>Replaces all entries by a snapshot.</summary>
    public void Reset(LogPosition snapshot)
    {
        RaftInvariantException.Require(snapshot.Index > Commit, "No snapshot is installed below the commit index.");
        Start = snapshot;
        Commit = Applied = snapshot.Index;
        _entries = new EntryChunks();
    }

    /// <summary>Sets the applied and the committed index after a restart.</summary>
    public void Restore(long applied, long commit)
    {
        CommitTo(commit);
        Applied = applied;
    }

    public void CommitTo(long index)
    {
        RaftInvariantException.Require(index >= Commit, "The commit index never decreases.");
        RaftInvariantException.Require(index <= LastIndex, "Committed entries are in the log.");
        Commit = index;
    }

    /// <summary>Returns the next committed entries that the state machine has not received yet.</summary>
    public ReadOnlyMemory<Entry> TakeCommitted()
    {
        ReadOnlyMemory<Entry> next = Slice(Applied + 1, Math.Min(Commit, LastTogetherWith(Applied + 1)));
        Applied += next.Length;
        return next;
    }

    /// <summary>The entries from one index to another, both included.</summary>
    public ReadOnlyMemory<Entry> Slice(long first, long last) =>
        _entries.Slice(PlaceOf(first), (int)(last - first + 1));

    /// <summary>The size of the payloads after one index and up to another, in bytes.</summary>
    public long PayloadBetween(long after, long last) => BytesBetween(after, last) - ((last - after) * EntryBytes);

    /// <summary>
    /// The entries from an index on that fit into a message of the given size; at least one, if there is any.
    /// </summary>
    public ReadOnlyMemory<Entry> SliceOf(long first, long bytes)
    {
        long last = first;
        for (long size = 0, end = LastTogetherWith(first); last <= end; last++)
        {
            size += this[last].Payload.Length + EntryOverhead;
            if (size > bytes && last > first)
                break;
        }

        return Slice(first, last - 1);
    }

    public RaftLog Clone() => new(this);

    public void AddTo(ref StateHash hash)
    {
        hash.Add(Start.Index);
        hash.Add(Start.Term);
        hash.Add(Commit);
        hash.Add(Applied);
        hash.Add(_entries.Count);
        foreach (Entry entry in _entries.Slice(0, _entries.Count).Span)
        {
            hash.Add((entry.Term << 8) | (byte)entry.Kind);
            hash.Add(entry.Payload.Span);
        }
    }

    private static void RequireNext(LogPosition last, in Entry entry)
    {
        RaftInvariantException.Require(entry.Index == last.Index + 1, "A log has no gap.");
        RaftInvariantException.Require(entry.Term >= last.Term, "Terms never decrease along a log.");
    }

    private int PlaceOf(long index) => (int)(index - Start.Index - 1);

    // A slice up to here needs no copy.
    private long LastTogetherWith(long index) => index + _entries.CountTogether(PlaceOf(index)) - 1;
}
