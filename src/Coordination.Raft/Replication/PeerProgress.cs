using Coordination.Raft.Internal;

namespace Coordination.Raft.Replication;

/// <summary>The leader's knowledge about another member.</summary>
internal sealed class PeerProgress(byte id, long next)
{
    private const int MostRepeatedBytes = 1 << 10;

    private MessagesInFlight _inFlight = new();

    public byte Id { get; } = id;

    /// <summary>The member has the leader's log up to this index, durable. Never decreases within a term.</summary>
    public long Match { get; private set; }

    /// <summary>The next entry to send; always above <see cref="Match"/>.</summary>
    public long Next { get; private set; } = next;

    public ProgressState State { get; private set; }

    /// <summary>Whether the member has answered since the leader last counted its quorum.</summary>
    public bool IsActive { get; set; } = true;

    /// <summary>Whether it was active at that count.</summary>
    public bool WasActive { get; set; } = true;

    /// <summary>Whether it has answered lately. Right after a count no member is active.</summary>
    public bool IsHeard => IsActive || WasActive;

    /// <summary>Whether a probe is unanswered. Then nothing is sent before an answer or a sign of life.</summary>
    public bool IsWaiting { get; set; }

    /// <summary>
    /// Whether the unanswered probe is too large to be repeated with its entries. A member with a stalled disk answers
    /// each heartbeat, and would get the same entries for each tick and each read index.
    /// </summary>
    public bool HasLargeProbe { get; private set; }

    /// <summary>
    /// Whether the leader must ask the member for its last entry even if the window is full. The member answers
    /// heartbeats but lacks entries. If its answers to entries were lost, the window would otherwise stay full for
    /// ever.
    /// </summary>
    public bool MustAsk { get; set; }

    /// <summary>
    /// Whether the member was sent a snapshot and has not caught up since. Then the entries after the snapshot must be
    /// kept, however many there are.
    /// </summary>
    public bool NeedsLog { get; set; }

    /// <summary>The latest round of heartbeats that the member has answered.</summary>
    public long Round { get; set; }

    /// <summary>The latest commit index that was sent to the member.</summary>
    public long ToldCommit { get; set; }

    /// <summary>
    /// Whether the window takes another message. After each answer to a heartbeat only the bytes count. A member with a
    /// slow disk would otherwise get a few small messages per sync, and fall too far behind to serve its clients.
    /// </summary>
    public bool HasRoom(RaftConfig config) =>
        (MustAsk || _inFlight.Count < config.MostMessagesInFlight) && _inFlight.Bytes < config.MostBytesInFlight;

    /// <summary>Notes that entries up to an index were sent.</summary>
    public void Sent(long lastIndex, long bytes)
    {
        if (State == ProgressState.Probe)
        {
            IsWaiting = true;
            HasLargeProbe |= bytes > MostRepeatedBytes;
            return;
        }

        _inFlight.Add(lastIndex, bytes);
        Next = lastIndex + 1;
    }

    /// <summary>Notes that the member has the leader's log up to an index.</summary>
    /// <param name="index">The index.</param>
    /// <param name="canFollow">Whether the leader's memory has all later entries.</param>
    public void Matches(long index, bool canFollow)
    {
        IsWaiting = HasLargeProbe = false;
        Match = Math.Max(Match, index);
        Next = Math.Max(Next, Match + 1);
        _inFlight.Answer(index);
        if (State == ProgressState.Replicate || !canFollow)
            return;
        State = ProgressState.Replicate;
        Next = Match + 1;
    }

    /// <summary>
    /// Notes that the member refused entries because it lacks the entry before them. An outdated answer changes
    /// nothing.
    /// </summary>
    /// <param name="previous">The index of the missing entry.</param>
    /// <param name="hint">The member may have entries up to here.</param>
    public void Rejects(long previous, long hint)
    {
        if (previous <= Match || (State == ProgressState.Probe && previous != Next - 1))
            return;
        if (State == ProgressState.Replicate)
            Probe(Match + 1);
        else
            Next = Math.Max(Match + 1, Math.Min(previous, hint + 1));
        IsWaiting = HasLargeProbe = false;
    }

    /// <summary>Asks the member again for its last entry.</summary>
    public void Probe(long next)
    {
        State = ProgressState.Probe;
        Next = Math.Max(Match + 1, next);
        IsWaiting = HasLargeProbe = false;
        _inFlight.Clear();
    }

    public void AwaitSnapshot()
    {
        State = ProgressState.Snapshot;
        NeedsLog = true;
        _inFlight.Clear();
    }

    public PeerProgress Clone()
    {
        var clone = (PeerProgress)MemberwiseClone();
        clone._inFlight = _inFlight.Clone();
        return clone;
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add(Id);
        hash.Add(Match);
        hash.Add(Next);
        hash.Add(((int)State << 6) | (WasActive ? 32 : 0) | (HasLargeProbe ? 16 : 0)
            | (NeedsLog ? 8 : 0) | (IsActive ? 4 : 0) | (IsWaiting ? 2 : 0) | (MustAsk ? 1 : 0));
        hash.Add(Round);
        hash.Add(ToldCommit);
        _inFlight.AddTo(ref hash);
    }
}
