using Coordination.Raft.Internal;

namespace Coordination.Raft.Log;

/// <summary>
/// The writes to the disk, and the durable part of the log. A write may end after its entries were truncated and
/// replaced. Then it makes none of the new entries stable. So each pending write remembers the last index for which it
/// still has the log's entries.
/// </summary>
internal sealed class LogWrites
{
    /// <summary>
    /// From this number of pending writes on, none is added for messages alone. Each heartbeat would add one for as
    /// long as a disk hangs. Those messages are lost, as on a network, and the leader asks again.
    /// </summary>
    public const int MostForMessages = 1_024;

    private readonly List<Write> _underWay;
    private long _sequence;
    private HardState _written;
    private long _writtenIndex;
    private long _truncateFrom;
    private LogPosition? _snapshot;
    private long _stableTerm;
    private byte _stableVote;

    /// <summary>Everything that exists at the start is durable.</summary>
    public LogWrites(HardState hardState, long lastIndex)
    {
        _underWay = [];
        _written = hardState;
        (_stableTerm, _stableVote) = (hardState.Term, hardState.Vote);
        _writtenIndex = StableIndex = lastIndex;
    }

    private LogWrites(LogWrites other)
    {
        _underWay = [.. other._underWay];
        _sequence = other._sequence;
        _written = other._written;
        _writtenIndex = other._writtenIndex;
        _truncateFrom = other._truncateFrom;
        _snapshot = other._snapshot;
        _stableTerm = other._stableTerm;
        _stableVote = other._stableVote;
        StableIndex = other.StableIndex;
        PendingBytes = other.PendingBytes;
    }

    /// <summary>The last index that is durable: the log up to here survives a power loss.</summary>
    public long StableIndex { get; private set; }

    /// <summary>The memory of the entries in the pending writes, in bytes.</summary>
    public long PendingBytes { get; private set; }

    public bool HasVote(long term, byte vote) => _stableTerm == term && _stableVote == vote;

    /// <summary>Notes that entries from an index on were removed from the log.</summary>
    public void Truncate(long from)
    {
        if (from <= _writtenIndex)
        {
            _truncateFrom = _truncateFrom == 0 ? from : Math.Min(_truncateFrom, from);
            _writtenIndex = from - 1;
        }

        if (PlantedRaftBugs.IsOn(PlantedRaftBugs.LateWriteCounts))
            return;
        StableIndex = Math.Min(StableIndex, from - 1);
        foreach (ref Write write in System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_underWay))
            write = write with { LastIndex = Math.Min(write.LastIndex, from - 1) };
    }

    /// <summary>Notes that a snapshot has replaced the log.</summary>
    public void Reset(LogPosition snapshot)
    {
        Truncate(1);
        _truncateFrom = 0;
        _snapshot = snapshot;
        _writtenIndex = snapshot.Index;
    }

    /// <summary>
    /// The next write; null if there is nothing to write, and no message waits or too many writes are pending.
    /// </summary>
    public RaftOutput.Append? Take(RaftLog log, HardState state, ReadOnlyMemory<RaftOutput.Send> thenSend)
    {
        bool hasVote = (state.Term, state.Vote) == (_written.Term, _written.Vote);
        bool hasLog = _writtenIndex == log.LastIndex && _truncateFrom == 0 && _snapshot is null;
        if (hasVote && hasLog && (thenSend.IsEmpty || _underWay.Count >= MostForMessages))
            return null;

        HardState? changed = hasVote && hasLog || state == _written ? null : state;
        var append = new RaftOutput.Append(
            ++_sequence, changed, _snapshot, _truncateFrom, log.Slice(_writtenIndex + 1, log.LastIndex), thenSend);
        long bytes = log.BytesBetween(_writtenIndex, log.LastIndex);
        PendingBytes += bytes;
        _written = changed ?? _written;
        _writtenIndex = log.LastIndex;
        _truncateFrom = 0;
        _snapshot = null;
        _underWay.Add(new Write(_sequence, _writtenIndex, state.Term, state.Vote, bytes));
        return append;
    }

    public void Persisted(long sequence)
    {
        RaftInvariantException.Require(sequence <= _sequence, "Only requested writes are persisted.");
        int done = 0;
        while (done < _underWay.Count && _underWay[done].Sequence <= sequence)
            PendingBytes -= _underWay[done++].Bytes;
        if (done == 0)
            return;

        Write last = _underWay[done - 1];
        StableIndex = Math.Max(StableIndex, last.LastIndex);
        (_stableTerm, _stableVote) = (last.Term, last.Vote);
        _underWay.RemoveRange(0, done);
    }

    public LogWrites Clone() => new(this);

    public void AddTo(ref StateHash hash)
    {
        hash.Add(StableIndex);
        hash.Add((_stableTerm << 8) | _stableVote);
        hash.Add((_written.Term << 8) | _written.Vote);
        hash.Add(_writtenIndex);
        hash.Add(_underWay.Count);
        foreach (Write write in _underWay)
        {
            hash.Add(write.LastIndex);
            hash.Add((write.Term << 8) | write.Vote);
        }
    }

    // All entries up to LastIndex are in the log as they were written, or were before.
    private readonly record struct Write(long Sequence, long LastIndex, long Term, byte Vote, long Bytes);
}
