using Coordination.Raft.Internal;
using Coordination.Raft.Messages;
using Coordination.Raft.Quorum;
using Coordination.Raft.Roles;

namespace Coordination.Raft.Reads;

/// <summary>
/// Linearizable reads without a log entry (thesis §6.4). The leader notes its commit index. A round of heartbeats then
/// proves that no other member had taken over before. Followers ask the leader.
/// </summary>
internal static class Reading
{
    // The first of these ticks may come at once. All later reads wait behind a question that was lost.
    private const int TicksToRepeat = 2;

    /// <summary>
    /// Repeats the question to the leader, because it or the answer may be lost. The number stays the same, so an
    /// answer that needs long counts too. If the leader changes, the reads fail at once.
    /// </summary>
    public static void Tick(CoreState state)
    {
        if (state.Leading is null && state.Reads.IsUnderWay && ++state.Reads.Age >= TicksToRepeat)
            Ask(state);
    }

    /// <summary>Begins and ends rounds, as far as the known answers allow.</summary>
    public static void Continue(CoreState state)
    {
        if (state.Reads.IsEmpty)
            return;
        if (state.Leading is { } leading)
            Confirm(state, leading);
        else if (state.Leader == 0)
            state.Reads.Fail(state);
        else if (state.Reads.TryBegin(0))
            Ask(state);
    }

    public static void On(CoreState state, byte from, ReadRequest request)
    {
        var read = new PendingRead(request.Number, from);
        if (state.Leading is not null && !state.Reads.IsWaiting(read)) // A leader may be unable to answer for days.
            state.Reads.Add(read);
    }

    public static void On(CoreState state, ReadAnswer answer)
    {
        if (state.Leading is null && state.Reads.IsUnderWay && answer.Number == state.Reads.Round)
            state.Reads.Answer(state, answer.Index);
    }

    private static void Ask(CoreState state)
    {
        state.Reads.Age = 0;
        state.Send(state.Leader, new ReadRequest(state.Term, state.Reads.Round));
    }

    private static void Confirm(CoreState state, LeaderState leading)
    {
        // A leader knows the commit index only after it has committed an entry of its own term.
        if (state.Log.Commit < leading.FirstIndex && !PlantedRaftBugs.IsOn(PlantedRaftBugs.ReadsBeforeOwnTerm))
            return;
        while (IsConfirmed(state, leading))
        {
            if (state.Reads.IsUnderWay)
                state.Reads.Answer(state, state.Reads.Index);
            if (!state.Reads.TryBegin(state.Log.Commit))
                return;
            if (!leading.Peers.IsEmpty)
                Leading.Beat(state, leading);
        }
    }

    private static bool IsConfirmed(CoreState state, LeaderState leading)
    {
        if (!state.Reads.IsUnderWay || PlantedRaftBugs.IsOn(PlantedRaftBugs.ReadsWithoutRound))
            return true;
        long round = Majority.Of(
            state.Members.Current,
            leading,
            static (leading, voter) => leading.Find(voter)?.Round ?? long.MaxValue);
        return round >= state.Reads.Round;
    }
}
