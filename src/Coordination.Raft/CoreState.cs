using System.Diagnostics.CodeAnalysis;
using Coordination.Raft.Internal;
using Coordination.Raft.Log;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Raft.Quorum;
using Coordination.Raft.Reads;
using Coordination.Raft.Replication;
using Coordination.Raft.Roles;

namespace Coordination.Raft;

/// <summary>The state of a core, and its pending outputs. The rules are in <c>Roles/</c>.</summary>
internal sealed class CoreState
{
    private Queue<RaftOutput> _outputs = [];
    private List<(RaftOutput.Send Send, long Index)> _promises = [];
    private RaftOutput.RoleChanged _told;
    private Lot _lot;

    public CoreState(RaftConfig config, RestoredState restored, ulong seed)
    {
        Config = config;
        _lot = new Lot(seed);
        HardState disk = restored.HardState;
        LogPosition snapshot = restored.Snapshot;
        (Term, Vote) = disk.Term >= snapshot.Term ? (disk.Term, disk.Vote) : (snapshot.Term, (byte)0);
        if (PlantedRaftBugs.IsOn(PlantedRaftBugs.ForgetsTerm))
            (Term, Vote) = (restored.Entries.IsEmpty ? snapshot.Term : restored.Entries.Span[^1].Term, 0);

        RaftInvariantException.Require(restored.LogStart.Index <= snapshot.Index, "The log reaches its snapshot.");
        Log = new RaftLog(restored.LogStart, restored.Entries.Span);
        Writes = new LogWrites(disk, Log.LastIndex);
        if (Log.Has(snapshot))
        {
            Log.Restore(snapshot.Index, Math.Max(snapshot.Index, disk.Commit));
        }
        else
        {
            Log.Reset(snapshot);
            Writes.Reset(snapshot);
        }

        Members = Restore(restored);
        Reads = new ReadQueue((long)_lot.Draw(int.MaxValue) << 31);
        Patience = DrawPatience();
        _told = new RaftOutput.RoleChanged(RaftRole.Follower, 0, 0);
        Tell(new RaftOutput.MembersChanged(Members.Current));
    }

    public RaftConfig Config { get; }

    public RaftLog Log { get; private set; }

    public LogWrites Writes { get; private set; }

    public MemberHistory Members { get; private set; }

    public ReadQueue Reads { get; private set; }

    /// <summary>
    /// The votes for this member in this term. It has its own vote only if it is a candidate, or was one and has
    /// neither led nor followed since.
    /// </summary>
    public Ballot Ballot { get; private set; } = new();

    /// <summary>The pre-votes for this member while it is a pre-candidate.</summary>
    public Ballot PreVotes { get; private set; } = new();

    /// <summary>The pre-votes that this member has refused for a tie since its last leader or term.</summary>
    public Ballot Ties { get; private set; } = new();

    /// <summary>The current term. Never decreases.</summary>
    public long Term { get; private set; }

    /// <summary>The member that this one voted for in this term; 0 for none. Set at most once per term.</summary>
    public byte Vote { get; private set; }

    public RaftRole Role { get; set; }

    /// <summary>The leader of this term; 0 if it is not known.</summary>
    public byte Leader { get; set; }

    /// <summary>Set while this member leads.</summary>
    public LeaderState? Leading { get; set; }

    /// <summary>
    /// The number of ticks since the last message of a leader, or since the last vote was durable. On a leader: since
    /// it last counted its quorum.
    /// </summary>
    public int Elapsed { get; set; }

    /// <summary>The number of ticks after which this member stands for election.</summary>
    public int Patience { get; set; }

    /// <summary>The number of ticks for which this member has waited until its term and vote were durable.</summary>
    public int TicksOfVote { get; set; }

    public byte Self => Config.Id;

    /// <summary>Whether no other vote is needed.</summary>
    public bool IsOnlyVoter =>
        Members.Current.IsOnlyVoter(Self) && Members.Current.Has(Self, Config.Incarnation);

    public int Draw(int limit) => _lot.Draw(limit);

    /// <summary>
    /// Draws a new time-out for each election, so that two members that tie once do not tie for ever (Raft paper §5.2).
    /// </summary>
    public int DrawPatience() => Config.ElectionTicks + _lot.Draw(Config.ElectionTicks + 1);

    /// <summary>
    /// Draws how long a follower waits for its leader. It serves its clients for two election time-outs without one
    /// (RAFT.md §6.2). So the range ends earlier, and leaves time for the election.
    /// </summary>
    public int DrawPatienceWithLeader() => Config.ElectionTicks + _lot.Draw((Config.ElectionTicks / 2) + 1);

    public void Enter(long term)
    {
        RaftInvariantException.Require(term > Term, "Terms never decrease.");
        Term = term;
        Vote = 0;
        TicksOfVote = 0;
        Ballot.Clear();
        Ties.Clear();
        _promises.Clear(); // The entries of these promises may be replaced before they are written.
    }

    public void VoteFor(byte member)
    {
        RaftInvariantException.Require(
            Vote == 0 || Vote == member || PlantedRaftBugs.IsOn(PlantedRaftBugs.VotesTwice),
            "A member votes once per term.");
        Vote = member;
    }

    public void Tell(RaftOutput output) => _outputs.Enqueue(output);

    /// <summary>Sends a message that does not depend on the disk.</summary>
    public void Send(byte peer, RaftMessage message) => Tell(new RaftOutput.Send(peer, message));

    /// <summary>Sends a message as soon as the term, the vote, and the log up to an index are durable.</summary>
    public void Promise(byte peer, RaftMessage message, long index = 0)
    {
        // An acknowledgement covers all earlier ones, so it replaces the last pending one.
        if (message is AppendAnswer answer && _promises is [.., (var last, _)] && last.Peer == peer
            && last.Message is AppendAnswer earlier && earlier.Term == answer.Term && earlier.Match <= answer.Match)
            _promises.RemoveAt(_promises.Count - 1);
        _promises.Add((new RaftOutput.Send(peer, message), index));
    }

    public void TellRole()
    {
        if ((Role, Term, Leader) == (_told.Role, _told.Term, _told.Leader))
            return;
        _told = new RaftOutput.RoleChanged(Role, Term, Leader);
        Tell(_told);
    }

    /// <summary>Writes everything that the disk lacks. Sends the promises that are durable already.</summary>
    public void Write()
    {
        int waiting = 0;
        foreach ((RaftOutput.Send send, long index) in _promises)
        {
            if (IsDurable(index))
                Keep(send);
            else
                waiting++;
        }

        var thenSend = waiting == 0 ? [] : new RaftOutput.Send[waiting];
        foreach ((RaftOutput.Send send, long index) in _promises)
        {
            if (!IsDurable(index))
                thenSend[^waiting--] = send;
        }

        _promises.Clear();
        if (Writes.Take(Log, new HardState(Term, Vote, Log.Commit), thenSend) is { } append)
            Tell(append);
    }

    /// <summary>Checks the invariants between inputs. Others are checked at each change.</summary>
    public void CheckOrder()
    {
        bool isOrdered = Log.Applied <= Log.Commit && Log.Commit <= Log.LastIndex;
        RaftInvariantException.Require(
            isOrdered && Writes.StableIndex <= Log.LastIndex, "Applied, committed and stable entries are in the log.");
        RaftInvariantException.Require(
            (Role == RaftRole.Leader) == (Leading is not null) && (Leading is null || Leader == Self),
            "Only the leader has the state of a leader.");
        if (Leading is null)
            return;
        foreach (PeerProgress peer in Leading.Peers)
            RaftInvariantException.Require(peer.Match < peer.Next, "The member lacks the next entry.");
    }

    public bool TryTake([NotNullWhen(true)] out RaftOutput? output) => _outputs.TryDequeue(out output);

    public CoreState Clone()
    {
        var clone = (CoreState)MemberwiseClone();
        clone._outputs = new(_outputs);
        clone._promises = [.. _promises];
        clone.Log = Log.Clone();
        clone.Writes = Writes.Clone();
        clone.Members = Members.Clone();
        clone.Reads = Reads.Clone();
        clone.Ballot = Ballot.Clone();
        clone.PreVotes = PreVotes.Clone();
        clone.Ties = Ties.Clone();
        clone.Leading = Leading?.Clone();
        return clone;
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add(Term);
        hash.Add((Vote << 16) | (Leader << 8) | (int)Role);
        Log.AddTo(ref hash);
        Writes.AddTo(ref hash);
        Members.AddTo(ref hash);
        Reads.AddTo(ref hash);
        Ballot.AddTo(ref hash);
        PreVotes.AddTo(ref hash);
        Ties.AddTo(ref hash);
        Leading?.AddTo(ref hash);
    }

    public void AddTimeTo(ref StateHash hash)
    {
        hash.Add(Elapsed);
        hash.Add(Patience);
        hash.Add(TicksOfVote);
        _lot.AddTo(ref hash);
        Leading?.AddTimeTo(ref hash);
    }

    private MemberHistory Restore(RestoredState restored)
    {
        long snapshot = restored.Snapshot.Index;
        MemberHistory? members = restored.MembersAtSnapshot is { } known ? new(snapshot, known) : null;
        foreach (Entry entry in restored.Entries.Span)
        {
            if (entry.Kind != EntryKind.Members || entry.Index <= snapshot || entry.Index > Log.LastIndex)
                continue;
            if (members is null)
                members = new(entry.Index, Decode(entry));
            else
                members.Add(entry.Index, Decode(entry));
        }

        RaftInvariantException.Require(members is not null, "The snapshot or the log names the members.");
        members.Settle(Log.Commit);
        return members;
    }

    /// <summary>Reads the members from an entry. A replica that cannot read an entry must stop.</summary>
    public static Membership Decode(Entry entry)
    {
        bool isKnown = MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members);
        RaftInvariantException.Require(isKnown && members is not null, "The members in an entry can be read.");
        return members;
    }

    private void Keep(RaftOutput.Send promise)
    {
        RaftInvariantException.Require(
            promise.Message is not AppendAnswer answer || answer.Match <= Writes.StableIndex
                || PlantedRaftBugs.IsOn(PlantedRaftBugs.AnswersBeforeDisk),
            "Only stable entries are acknowledged.");
        Tell(promise);
    }

    private bool IsDurable(long index) =>
        PlantedRaftBugs.IsOn(PlantedRaftBugs.AnswersBeforeDisk)
        || (index <= Writes.StableIndex && Writes.HasVote(Term, Vote));
}
