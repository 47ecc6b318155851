using Coordination.Raft.Internal;
using Coordination.Raft.Log;
using Coordination.Raft.Messages;

namespace Coordination.Raft.Roles;

/// <summary>Processes a leader's messages on the other members (Raft paper §5.3).</summary>
internal static class Following
{
    /// <summary>Becomes a follower in this term or a later one. With leader 0, no leader is known.</summary>
    public static void Follow(CoreState state, long term, byte leader)
    {
        if (term != state.Term || leader != state.Leader)
            state.Reads.Fail(state);
        if (term != state.Term)
            state.Enter(term);
        if (state.Leading is { } leading)
        {
            state.Leading = null;
            state.Elapsed = 0;
            state.Patience = state.DrawPatience();
            foreach (ReadOnlyMemory<Proposal> held in leading.Held)
                state.Tell(new RaftOutput.Refused(held, RefusalReason.NotLeader, leader));
        }

        if (leader != 0)
        {
            state.Ballot.Clear(); // The members may change from here on, and then old votes would count differently.
            state.Ties.Clear();
        }

        state.Role = RaftRole.Follower;
        state.Leader = leader;
    }

    public static void On(CoreState state, byte from, AppendRequest request)
    {
        Hear(state, from);
        if (Contradicts(request, state.Log))
            return;

        // Committed entries are the same on all members.
        bool hasPrevious = request.Previous.Index < state.Log.Commit || state.Log.Has(request.Previous);
        if (!hasPrevious && !PlantedRaftBugs.IsOn(PlantedRaftBugs.IgnoresPrevious))
        {
            LogPosition hint = state.Log.NewestOf(request.Previous.Term, request.Previous.Index);
            state.Promise(from, new AppendRejection(state.Term, request.Previous.Index, hint));
            return;
        }

        foreach (Entry entry in request.Entries.Span)
            Take(state, entry);
        long match = Math.Max(state.Log.Commit, request.Previous.Index + request.Entries.Length);
        long commit = Math.Min(request.Commit, match);
        if (commit > state.Log.Commit)
            Commit(state, commit);
        state.Promise(from, new AppendAnswer(state.Term, match), match);
    }

    public static void On(CoreState state, byte from, Heartbeat heartbeat)
    {
        Hear(state, from);
        Learn(state, heartbeat.Committed);
        state.Promise(from, new HeartbeatAnswer(state.Term, heartbeat.Round));
    }

    public static void On(CoreState state, byte from, CommitNotice notice)
    {
        Hear(state, from);
        Learn(state, notice.Committed);
    }

    /// <summary>The snapshot is durable already. It is used only if the log lacks its last entry.</summary>
    public static void On(CoreState state, byte from, SnapshotReceived snapshot)
    {
        Hear(state, from);
        LogPosition position = snapshot.Position;
        bool isOld = position.Index <= state.Log.Commit && !PlantedRaftBugs.IsOn(PlantedRaftBugs.InstallsOldSnapshots);
        if (!isOld && state.Log.Has(position))
            Commit(state, position.Index);
        else if (!isOld)
            Install(state, snapshot);
        state.Promise(from, new AppendAnswer(state.Term, state.Log.Commit), state.Log.Commit);
    }

    /// <summary>Takes a snapshot of the leader of an earlier term. The term, the vote and the leader stay.</summary>
    /// <remarks>
    /// Its last entry was committed before this term, so every later leader has it (Raft paper §5.4). If this log lacks
    /// that entry, it shares none after it with such a leader. So the snapshot removes nothing that one has counted.
    /// </remarks>
    public static void OnLate(CoreState state, SnapshotReceived snapshot)
    {
        if (snapshot.Position.Index <= state.Log.Commit || state.Log.Has(snapshot.Position))
            return;
        RaftInvariantException.Require(state.Role != RaftRole.Leader, "A leader has all committed entries.");
        Follow(state, state.Term, state.Leader);
        state.Ballot.Clear(); // The members may change, and then old votes would count differently.
        Install(state, snapshot);
        if (state.Leader != 0)
            state.Promise(state.Leader, new AppendAnswer(state.Term, state.Log.Commit), state.Log.Commit);
    }

    public static void On(CoreState state, TakeOver request)
    {
        if (request.Term == state.Term && state.Members.MayLead(state.Self, state.Config.Incarnation))
            Elections.Campaign(state, isTransfer: true);
    }

    /// <summary>
    /// Commits entries up to an index. They can be applied, and their members can never be truncated.
    /// </summary>
    public static void Commit(CoreState state, long index)
    {
        RaftInvariantException.Require(
            state.Role != RaftRole.Leader || state.Log.TermAt(index) == state.Term
                || PlantedRaftBugs.IsOn(PlantedRaftBugs.CommitsOldTerms),
            "A leader commits only up to an entry of its own term.");
        state.Log.CommitTo(index);
        state.Members.Settle(index);
    }

    /// <summary>
    /// Whether a request has another entry in place of the last committed one. Then its leader is deposed, but this
    /// member has forgotten the later term: its snapshot was durable before that term, and it crashed in between.
    /// </summary>
    /// <remarks>
    /// A request that ends earlier shows no such entry, and is answered with the commit index. The deposed leader still
    /// cannot commit that entry. Any majority includes a member that has voted in the later term, and that member
    /// refuses it.
    /// </remarks>
    private static bool Contradicts(AppendRequest request, RaftLog log)
    {
        long place = log.Commit - request.Previous.Index - 1;
        return place >= 0 && place < request.Entries.Length
            && request.Entries.Span[(int)place].Term != log.Committed.Term;
    }

    private static void Install(CoreState state, SnapshotReceived snapshot)
    {
        state.Log.Reset(snapshot.Position);
        state.Writes.Reset(snapshot.Position);
        state.Members.Reset(snapshot.Position.Index, snapshot.Members);
        state.Tell(new RaftOutput.MembersChanged(snapshot.Members));
        state.Tell(new RaftOutput.InstallSnapshot(snapshot.Position, snapshot.Members));
    }

    private static void Hear(CoreState state, byte from)
    {
        RaftInvariantException.Require(
            state.Role != RaftRole.Leader && (state.Leader == 0 || state.Leader == from), "A term has one leader.");
        if (state.Role != RaftRole.Follower || state.Leader != from)
        {
            Follow(state, state.Term, from);
            state.Patience = state.DrawPatienceWithLeader();
        }

        state.Elapsed = 0;
    }

    private static void Learn(CoreState state, LogPosition committed)
    {
        bool isThere = state.Log.Has(committed)
            || (PlantedRaftBugs.IsOn(PlantedRaftBugs.CommitsUnseen) && committed.Index <= state.Log.LastIndex);
        if (committed.Index > state.Log.Commit && isThere)
            Commit(state, committed.Index);
    }

    /// <summary>
    /// Adds an entry. If the log has a conflicting one at this index, that one is truncated with all after it. An entry
    /// that exists already truncates nothing: the message may be an old one, and later entries may be acknowledged.
    /// </summary>
    private static void Take(CoreState state, Entry entry)
    {
        bool isThere = state.Log.TermAt(entry.Index) == entry.Term;
        if (entry.Index <= state.Log.Commit || (isThere && !PlantedRaftBugs.IsOn(PlantedRaftBugs.TruncatesAlways)))
            return;
        if (entry.Index <= state.Log.LastIndex)
        {
            state.Log.Truncate(entry.Index);
            state.Writes.Truncate(entry.Index);
            if (state.Members.Index >= entry.Index)
            {
                state.Members.Truncate(entry.Index);
                state.Tell(new RaftOutput.MembersChanged(state.Members.Current));
            }
        }

        Add(state, entry);
    }

    /// <summary>Appends an entry. New members apply at once (Raft paper §6).</summary>
    public static void Add(CoreState state, Entry entry)
    {
        state.Log.Append(entry);
        if (entry.Kind != EntryKind.Members)
            return;
        state.Members.Add(entry.Index, CoreState.Decode(entry));
        state.Tell(new RaftOutput.MembersChanged(state.Members.Current));
    }
}
