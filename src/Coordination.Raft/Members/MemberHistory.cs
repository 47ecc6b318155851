using Coordination.Raft.Internal;

namespace Coordination.Raft.Members;

/// <summary>
/// The configurations in the log. The newest applies as soon as the log has it, committed or not. If its entry is
/// truncated, it is withdrawn (Raft paper §6).
/// </summary>
internal sealed class MemberHistory
{
    private readonly List<(long Index, Membership Members)> _known;

    public MemberHistory(long index, Membership members) => (_known, Current) = ([(index, members)], members);

    private MemberHistory(MemberHistory other) => (_known, Current) = ([.. other._known], other.Current);

    /// <summary>The newest configuration. Monitoring reads it from other threads, so it is kept apart.</summary>
    public Membership Current { get; private set; }

    /// <summary>The newest configuration that can never be truncated.</summary>
    public Membership Settled => _known[0].Members;

    /// <summary>The index of the entry with <see cref="Current"/>.</summary>
    public long Index => _known[^1].Index;

    /// <summary>
    /// Whether a member can stand for election. A removed voter can do so until the entry of its removal is committed.
    /// It may be the only member with this entry, and the others wait for it (thesis §4.2.2).
    /// </summary>
    /// <param name="id">The member.</param>
    /// <param name="incarnation">Its incarnation; null for any.</param>
    public bool MayLead(byte id, Guid? incarnation)
    {
        foreach ((_, Membership members) in _known)
        {
            if (members.IsVoter(id) && members.Has(id, incarnation))
                return true;
        }

        return false;
    }

    public void Add(long index, Membership members)
    {
        RaftInvariantException.Require(index > Index, "Configurations come in the order of the log.");
        _known.Add((index, members));
        Current = members;
    }

    /// <summary>Notes that entries from an index on were removed from the log.</summary>
    public void Truncate(long from)
    {
        while (Index >= from && _known.Count > 1)
            _known.RemoveAt(_known.Count - 1);
        Current = _known[^1].Members;
        RaftInvariantException.Require(Index < from, "A configuration that is committed cannot be truncated.");
    }

    /// <summary>Notes that entries up to an index can never be truncated.</summary>
    public void Settle(long committed)
    {
        while (_known.Count > 1 && _known[1].Index <= committed)
            _known.RemoveAt(0);
    }

    public void Reset(long index, Membership members)
    {
        _known.Clear();
        _known.Add((index, members));
        Current = members;
    }

    public MemberHistory Clone() => new(this);

    public void AddTo(ref StateHash hash)
    {
        hash.Add(_known.Count);
        foreach ((long index, Membership members) in _known)
        {
            hash.Add(index);
            foreach (Member member in members.Members)
                hash.Add((member.Id << 8) | (int)member.Roles);
        }
    }
}
