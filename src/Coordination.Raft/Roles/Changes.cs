using Coordination.Raft.Members;
using Coordination.Raft.Replication;

namespace Coordination.Raft.Roles;

/// <summary>
/// Changes of members (Raft paper §6). They go through a joint configuration, which the leader leaves as soon as it is
/// committed. Only one change runs at a time, and none before the leader has committed an entry of its own term.
/// Otherwise two separate majorities could decide differently.
/// </summary>
internal static class Changes
{
    public static void Begin(CoreState state, RaftInput.ChangeMembers change)
    {
        ReadOnlySpan<Member> members = change.Members.Span;
        RefusalReason? reason = Refuses(state, members);
        Membership? next = reason is null ? state.Members.Current.To(members, change.Context) : null;
        byte[] payload = next is null ? [] : MembershipCodec.Encode(next);
        Proposal[] proposal = [new Proposal(change.Token, EntryKind.Members, payload)];
        if (reason is { } why)
        {
            state.Tell(new RaftOutput.Refused(proposal, why, state.Leader));
            return;
        }

        // Not null: only a leader accepts a change.
        Leading.Add(state, state.Leading!, EntryKind.Members, payload);
        state.Tell(new RaftOutput.Accepted(proposal, state.Log.LastIndex, state.Term));
    }

    /// <summary>
    /// Leaves a committed joint configuration. Makes joining learners voters when they answer and have nearly the whole
    /// log. A successor does both itself, as it needs the whole log to be elected.
    /// </summary>
    public static void Continue(CoreState state, LeaderState leading)
    {
        if (state.Members.Index > state.Log.Commit || state.Log.Commit < leading.FirstIndex || leading.Successor != 0)
            return;
        Membership current = state.Members.Current;
        if (current.IsJoint)
            Leading.Add(state, leading, EntryKind.Members, MembershipCodec.Encode(current.Leave()));
        else if (current.HasJoining && current.IsVoter(state.Self)) // Otherwise it hands over now.
            Promote(state, leading, current);
    }

    /// <summary>
    /// Steps down if this member does not vote, once it has committed an entry. Call it after the commit index was sent
    /// to the others, which need it to continue.
    /// </summary>
    public static void StepDownIfRemoved(CoreState state, LeaderState leading)
    {
        if (Math.Max(state.Members.Index, leading.FirstIndex) <= state.Log.Commit
            && !state.Members.Current.IsVoter(state.Self))
            Transfers.StepDown(state, leading);
    }

    /// <summary>
    /// Whether writes would wait only briefly for a member. It is compared with the committed entries, because many
    /// clients may always have thousands of others under way.
    /// </summary>
    public static bool HasNearlyAll(CoreState state, LeaderState leading, byte id)
    {
        long match = leading.Find(id)?.Match ?? 0;
        long behind = Math.Max(0, state.Log.Commit - match);
        return match > 0 && behind < state.Config.MostEntriesBehindToVote
            && state.Log.FindKept(state.Log.Commit, (int)behind, state.Config.MostBytesBehindToVote) <= match;
    }

    private static void Promote(CoreState state, LeaderState leading, Membership current)
    {
        Member[] members = current.Members.ToArray();
        bool isAny = false;
        for (int i = 0; i < members.Length; i++)
        {
            // A learner that is gone may have had the whole log. As a voter it could cost the quorum. So it must have
            // confirmed the entry that lets it join.
            bool follows = leading.Find(members[i].Id) is { IsActive: true, State: ProgressState.Replicate } peer
                && peer.Match >= state.Members.Index;
            if (!members[i].Roles.HasFlag(MemberRoles.Joining) || !follows
                || !HasNearlyAll(state, leading, members[i].Id))
                continue;
            members[i] = members[i] with { Roles = MemberRoles.Voter };
            isAny = true;
        }

        if (isAny)
            Leading.Add(state, leading, EntryKind.Members, MembershipCodec.Encode(current.To(members)));
    }

    private static RefusalReason? Refuses(CoreState state, ReadOnlySpan<Member> members)
    {
        if (state.Leading is not { } leading)
            return RefusalReason.NotLeader;
        if (leading.Successor != 0)
            return RefusalReason.Busy;
        bool isUnderWay = state.Members.Current.IsJoint || state.Members.Index > state.Log.Commit;
        if (isUnderWay || state.Log.Commit < leading.FirstIndex)
            return RefusalReason.ChangeUnderWay;
        if (!Membership.AreValid(members))
            return RefusalReason.BadMembers;

        foreach (Member member in members)
        {
            // Votes and acknowledgements are counted by id, so they must not come from another incarnation with the
            // same id.
            if (state.Members.Current.TryFind(member.Id, out Member present)
                && present.Incarnation != member.Incarnation)
                return RefusalReason.BadMembers;
            bool isNewVoter = member.Roles.HasFlag(MemberRoles.Voter) && !state.Members.Current.IsVoter(member.Id);
            if (isNewVoter && !HasNearlyAll(state, leading, member.Id))
                return RefusalReason.VoterLagsBehind;
        }

        return null;
    }
}
