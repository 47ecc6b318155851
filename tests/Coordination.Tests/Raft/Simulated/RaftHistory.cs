using Coordination.Raft;
using Coordination.Raft.Internal;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Tests.Raft.Simulated;

/// <summary>
/// What has happened, as nobody within sees it, and the safety properties of the Raft paper (figure 3), checked after
/// every step.
/// </summary>
internal sealed class RaftHistory
{
    private Dictionary<long, byte> _leaders = [];
    private Dictionary<(byte Voter, long Term), byte> _votes = [];
    private List<(Entry Entry, long CommittedIn, ulong State)> _committed = [];
    private bool _isShared;

    /// <summary>The last entry that is known to be committed anywhere.</summary>
    public long LastIndex => _committed.Count;

    public static ulong Chain(ulong state, Entry entry)
    {
        foreach (byte value in entry.Payload.Span)
            state = (state ^ value) * 0x100000001B3;
        return (state ^ (ulong)entry.Term) * 0x9E3779B97F4A7C15 + (ulong)entry.Kind + 1;
    }

    /// <summary>State machine safety: all replicas apply the same entry at an index.</summary>
    public void Apply(RaftWorld world, RaftReplica replica, Entry entry)
    {
        if (entry.Index <= LastIndex)
        {
            (Entry first, _, ulong state) = _committed[(int)entry.Index - 1];
            Assert.True(IsSame(first, entry), $"Replica {replica.Id} applies another entry at {entry.Index}.");
            Assert.True(state == Chain(replica.State, entry), $"Replica {replica.Id} has another state.");
            return;
        }

        RaftCore core = replica.Core!;
        IEnumerable<Membership> inForce = core.Role == RaftRole.Leader && replica.InForce.Count > 0
            ? replica.InForce
            : replica.InForce.Append(core.Members); // A follower learns of both at once.
        Assert.True(
            inForce.Any(members =>
                IsDurable(world, entry, members.Voters) && IsDurable(world, entry, members.OldVoters)),
            $"Entry {entry.Index} is committed and not durable on a quorum.");
        Assert.True(
            core.Role != RaftRole.Leader || core.State.Log.TermAt(core.Commit) == core.Term,
            $"Entry {core.Commit} of an earlier term is committed by counting.");
        Unshare();
        _committed.Add((entry, core.Term, Chain(replica.State, entry)));
    }

    public void Check(RaftReplica replica)
    {
        if (replica.Core is not { Role: RaftRole.Leader } core)
            return;
        if (!_leaders.TryGetValue(core.Term, out byte leader))
        {
            Unshare();
            _leaders.Add(core.Term, core.Leader);
            CheckCompleteness(core);
        }
        else if (leader != core.Leader)
        {
            Assert.Fail($"Term {core.Term} has two leaders.");
        }
    }

    /// <summary>Log matching, of a replica whose log has changed.</summary>
    public static void CheckLog(RaftWorld world, RaftReplica replica)
    {
        foreach (RaftReplica other in world.Replicas)
        {
            if (other != replica && other.Core is { } log && replica.Core is { } core)
                CheckMatching(core, log);
        }
    }

    /// <summary>One vote in a term, whatever crashes come between.</summary>
    public void Check(RaftLetter letter)
    {
        if (letter.Message is not VoteAnswer { IsPreVote: false, IsGranted: true } vote)
            return;
        Unshare();
        bool isFirst = _votes.TryAdd((letter.From, vote.Campaign), letter.To);
        Assert.True(
            isFirst || _votes[(letter.From, vote.Campaign)] == letter.To,
            $"Replica {letter.From} votes twice in term {vote.Campaign}.");
    }

    public void AddTo(ref StateHash hash)
    {
        foreach ((long term, byte leader) in _leaders)
            hash.Add((term << 8) | leader);
        foreach ((Entry entry, long term, _) in _committed)
            hash.Add((term << 32) | entry.Term);
    }

    /// <summary>Most moves add nothing to the history, so its lists are copied when one does.</summary>
    public RaftHistory Clone()
    {
        _isShared = true;
        return (RaftHistory)MemberwiseClone();
    }

    private void Unshare()
    {
        if (_isShared)
            (_leaders, _votes, _committed, _isShared) = (new(_leaders), new(_votes), [.. _committed], false);
    }

    private static bool IsSame(Entry a, Entry b) =>
        a.Term == b.Term && a.Kind == b.Kind && a.Payload.Span.SequenceEqual(b.Payload.Span);

    private static bool IsDurable(RaftWorld world, Entry entry, ReadOnlySpan<byte> voters)
    {
        int count = 0;
        foreach (byte id in voters)
            count += world[id].Disk.Has(entry.Position) ? 1 : 0;
        return voters.IsEmpty || count > voters.Length / 2;
    }

    /// <summary>Leader completeness: whatever was committed in an earlier term is in the log of a new leader.</summary>
    private void CheckCompleteness(RaftCore leader)
    {
        for (int i = _committed.Count; i > leader.State.Log.Start.Index; i--)
        {
            (Entry entry, long term, _) = _committed[i - 1];
            Assert.True(
                term >= leader.Term || leader.State.Log.Has(entry.Position),
                $"The leader of term {leader.Term} lacks entry {i}, committed in term {term}.");
        }
    }

    /// <summary>Log matching: two logs that have one entry in common have all before it in common.</summary>
    private static void CheckMatching(RaftCore one, RaftCore other)
    {
        var (a, b) = (one.State.Log, other.State.Log);
        bool isSame = false;
        for (long i = Math.Min(a.LastIndex, b.LastIndex); i > Math.Max(a.Start.Index, b.Start.Index); i--)
        {
            (Entry ofOne, Entry ofOther) = (a[i], b[i]);
            if (IsSame(ofOne, ofOther))
                isSame = true;
            else if (isSame)
                Assert.Fail($"Two logs differ at {i} and agree behind it.");
            else if (ofOne.Term == ofOther.Term)
                Assert.Fail($"Two entries of one term differ at {i}.");
        }
    }
}
