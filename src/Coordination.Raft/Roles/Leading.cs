using Coordination.Raft.Internal;
using Coordination.Raft.Messages;
using Coordination.Raft.Quorum;
using Coordination.Raft.Replication;

namespace Coordination.Raft.Roles;

/// <summary>The duties of a leader in its term (Raft paper §5.3, §5.4.2).</summary>
internal static class Leading
{
    /// <summary>
    /// Begins a term with an empty entry. Only entries of the own term are committed by counting; they commit all
    /// earlier ones.
    /// </summary>
    public static void Begin(CoreState state)
    {
        state.Ballot.Clear(); // A member leads a term only once.
        state.Role = RaftRole.Leader;
        state.Leader = state.Self;
        state.Elapsed = 0;
        long next = state.Log.LastIndex + 1;
        state.Leading = new LeaderState(next);
        state.Leading.Follow(state.Members.Current, state.Self, next);
        state.Leading.UncommittedBytes = state.Log.PayloadBetween(state.Log.Commit, state.Log.LastIndex);
        Add(state, state.Leading, EntryKind.Noop, default);
    }

    public static void Tick(CoreState state, LeaderState leading)
    {
        Transfers.Tick(state, leading);
        HangingDisk.Tick(state, leading);
        if (HangingDisk.IsOnlyOwn(state, leading))
        {
            Transfers.StepDown(state, leading);
            return;
        }

        state.Elapsed++;
        if (state.Elapsed >= state.Config.ElectionTicks && !HasQuorum(state, leading))
        {
            Following.Follow(state, state.Term, leader: 0);
            return;
        }

        if (++leading.TicksSinceHeartbeat >= state.Config.HeartbeatTicks)
            Beat(state, leading);
    }

    /// <summary>Sends a heartbeat to all members. Answers to this round are newer than it.</summary>
    public static void Beat(CoreState state, LeaderState leading)
    {
        leading.TicksSinceHeartbeat = 0;
        var heartbeat = new Heartbeat(state.Term, state.Log.Committed, state.Reads.Round);
        foreach (PeerProgress peer in leading.Peers)
            state.Send(peer.Id, heartbeat);
    }

    public static void Propose(CoreState state, ReadOnlyMemory<Proposal> proposals)
    {
        if (state.Leading is not { } leading)
            state.Tell(new RaftOutput.Refused(proposals, RefusalReason.NotLeader, state.Leader));
        else if (HeldProposals.MustWait(state, leading))
            HeldProposals.Add(state, leading, proposals);
        else
            Append(state, leading, proposals);
    }

    /// <summary>Appends the proposals that the log has room for, and refuses the others.</summary>
    public static void Append(CoreState state, LeaderState leading, ReadOnlyMemory<Proposal> proposals)
    {
        long first = state.Log.LastIndex + 1;
        int taken = 0;
        while (taken < proposals.Length && HasRoom(state, leading))
        {
            Proposal proposal = proposals.Span[taken++];
            bool isData = proposal.Kind is EntryKind.Command or EntryKind.Digest;
            RaftInvariantException.Require(isData, "Only commands and digests are proposed.");
            Add(state, leading, proposal.Kind, proposal.Payload);
        }

        if (taken > 0)
            state.Tell(new RaftOutput.Accepted(proposals[..taken], first, state.Term));
        if (taken < proposals.Length)
            state.Tell(new RaftOutput.Refused(proposals[taken..], RefusalReason.Busy, state.Self));
    }

    public static void Add(CoreState state, LeaderState leading, EntryKind kind, ReadOnlyMemory<byte> payload)
    {
        RaftInvariantException.Require(
            kind != EntryKind.Members || Math.Max(state.Members.Index, leading.FirstIndex) <= state.Log.Commit,
            "Members change only after the last change and an entry of the leader's term are committed.");
        Following.Add(state, new Entry(state.Log.LastIndex + 1, state.Term, kind, payload));
        leading.UncommittedBytes += payload.Length;
        if (kind == EntryKind.Members)
            leading.Follow(state.Members.Current, state.Self, state.Log.LastIndex);
    }

    /// <summary>
    /// Commits the entries that are durable on a quorum. This member counts only its durable entries too, even if it is
    /// the only one.
    /// </summary>
    public static void Commit(CoreState state, LeaderState leading)
    {
        long own = PlantedRaftBugs.IsOn(PlantedRaftBugs.CountsLeaderEarly)
            ? state.Log.LastIndex
            : state.Writes.StableIndex;
        long match = Majority.Of(
            state.Members.Current,
            (leading, own),
            static (known, voter) => known.leading.Find(voter)?.Match ?? known.own);
        bool isOwnTerm = state.Log.TermAt(match) == state.Term || PlantedRaftBugs.IsOn(PlantedRaftBugs.CommitsOldTerms);
        if (match <= state.Log.Commit || !isOwnTerm)
            return;

        leading.UncommittedBytes -= state.Log.PayloadBetween(state.Log.Commit, match);
        Following.Commit(state, match);
    }

    private static bool HasRoom(CoreState state, LeaderState leading) =>
        state.Log.LastIndex - state.Log.Commit < state.Config.MostUncommittedEntries
        && leading.UncommittedBytes < state.Config.MostUncommittedBytes;

    /// <summary>
    /// Whether a quorum has answered the leader since the last check. Without a quorum the leader could commit nothing,
    /// and its clients would wait for ever (thesis §6.2).
    /// </summary>
    private static bool HasQuorum(CoreState state, LeaderState leading)
    {
        state.Elapsed = 0;
        bool hasQuorum = 1 == Majority.Of(
            state.Members.Current,
            leading,
            static (leading, voter) => leading.Find(voter)?.IsActive ?? true ? 1 : 0);
        foreach (PeerProgress peer in leading.Peers)
            (peer.WasActive, peer.IsActive) = (peer.IsActive, false);
        return hasQuorum;
    }
}
