using Coordination.Raft.Internal;

namespace Coordination.Raft.Reads;

/// <summary>
/// Reads that wait for an index (thesis §6.4). All reads that arrive during a round share the next one. On the leader a
/// round is a heartbeat to all voters; on a follower it is a question to the leader. A round's number is never used
/// again, so an old answer cannot be taken for a new one.
/// </summary>
/// <param name="round">
/// The first number. It must differ after each start, so that answers to earlier questions do not count.
/// </param>
internal sealed class ReadQueue(long round)
{
    private List<PendingRead> _waiting = [];
    private List<PendingRead> _asked = [];

    /// <summary>The latest round.</summary>
    public long Round { get; private set; } = round;

    /// <summary>The leader's commit index at the beginning of the round.</summary>
    public long Index { get; private set; }

    /// <summary>The number of ticks since the leader was asked; only on a follower.</summary>
    public int Age { get; set; }

    public bool IsUnderWay => _asked.Count > 0;

    public bool IsEmpty => _asked.Count == 0 && _waiting.Count == 0;

    /// <summary>Whether a read waits for the next round.</summary>
    public bool IsWaiting(PendingRead read) => _waiting.Contains(read);

    public void Add(PendingRead read) => _waiting.Add(read);

    /// <summary>Begins a round for all waiting reads. Returns false if there is none.</summary>
    public bool TryBegin(long index)
    {
        if (IsUnderWay || _waiting.Count == 0)
            return false;
        (_asked, _waiting) = (_waiting, _asked);
        Round++;
        Index = index;
        return true;
    }

    /// <summary>Ends the round and answers each of its reads.</summary>
    public void Answer(CoreState state, long index)
    {
        foreach (PendingRead read in _asked)
        {
            if (read.Peer == 0)
                state.Tell(new RaftOutput.ReadReady(read.Token, index));
            else
                state.Send(read.Peer, new Messages.ReadAnswer(state.Term, read.Token, index));
        }

        _asked.Clear();
    }

    /// <summary>Fails all reads. Other members find out by themselves that the leader has changed.</summary>
    public void Fail(CoreState state)
    {
        Fail(state, _asked);
        Fail(state, _waiting);
    }

    public ReadQueue Clone()
    {
        var clone = (ReadQueue)MemberwiseClone();
        clone._waiting = [.. _waiting];
        clone._asked = [.. _asked];
        return clone;
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add(Round);
        hash.Add(Index);
        hash.Add(Age);
        AddTo(ref hash, _asked);
        AddTo(ref hash, _waiting);
    }

    private static void AddTo(ref StateHash hash, List<PendingRead> reads)
    {
        hash.Add(reads.Count);
        foreach (PendingRead read in reads)
            hash.Add((read.Token << 8) | read.Peer);
    }

    private static void Fail(CoreState state, List<PendingRead> reads)
    {
        foreach (PendingRead read in reads)
        {
            if (read.Peer == 0)
                state.Tell(new RaftOutput.ReadFailed(read.Token));
        }

        reads.Clear();
    }
}
