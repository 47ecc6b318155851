using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Raft.Roles;

/// <summary>
/// Shortens the wait for an election, if there are signs that the present term has no leader and will get none. A
/// member first asks for pre-votes, so a wrong sign does no harm to a leader that a quorum hears.
/// </summary>
internal static class EarlyElections
{
    /// <summary>The most ticks that a member draws, so that not all stand at once.</summary>
    private const int MostDrawnTicks = 2;

    /// <summary>
    /// A member that has just won needs one message to say so. The first of these ticks may come at once.
    /// </summary>
    private const int TicksForWinner = 2;

    /// <summary>Notes that the connection to a member was lost. Most likely its process has died.</summary>
    public static void OnUnreachable(CoreState state, byte peer)
    {
        if (peer == state.Leader)
            SuspectLeader(state);
        else if (state.Leader == 0 && state.Role == RaftRole.Follower && peer == state.Vote)
            StandSoon(state);
    }

    /// <summary>
    /// Notes that a later term has ended this member's leadership or candidacy. The member that began the term may be
    /// dead, or lack entries. The others then wait for this one.
    /// </summary>
    public static void OnOvertaken(CoreState state)
    {
        if (state is { Leader: 0, Vote: 0 })
            StandSoon(state);
    }

    /// <summary>
    /// Tells the other voters the term that has ended this member's leadership. Otherwise they would stay with it for
    /// an election time-out, and ignore the candidate of that term.
    /// </summary>
    public static void OnDeposed(CoreState state)
    {
        if (state.Leader != 0)
            return;
        foreach (Member member in state.Members.Current.Members)
        {
            if (member.Id != state.Self && state.Members.Current.IsVoter(member.Id))
                state.Promise(member.Id, new HeartbeatAnswer(state.Term, Round: 0));
        }
    }

    /// <summary>Ends a shortened wait. This member would stand while its candidate still awaits other votes.</summary>
    public static void OnVoted(CoreState state)
    {
        if (state.Patience < state.Config.ElectionTicks)
            state.Patience = state.DrawPatience();
    }

    /// <summary>
    /// Notes that a quorum has answered this candidate, and has not elected it. The missing votes may be of dead
    /// members. They may also wait for a disk that is as slow as this one, and elect a rival.
    /// </summary>
    public static void OnSplit(CoreState state) => StandSoon(state, state.TicksOfVote);

    /// <summary>Lets this member stand within a few ticks, unless it hears a leader or gives its vote before.</summary>
    private static void StandSoon(CoreState state, int moreTicks = 0)
    {
        int wait = TicksForWinner + moreTicks + state.Draw(MostDrawnTicks + 1);
        state.Patience = Math.Min(state.Patience, state.Elapsed + wait);
    }

    private static void SuspectLeader(CoreState state)
    {
        Following.Follow(state, state.Term, leader: 0);
        state.Elapsed = 0;
        state.Patience = state.Draw(MostDrawnTicks + 1);
        if (state.Patience == 0)
            Elections.Ask(state);
    }
}
