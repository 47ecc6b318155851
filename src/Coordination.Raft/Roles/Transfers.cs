using Coordination.Raft.Messages;
using Coordination.Raft.Replication;

namespace Coordination.Raft.Roles;

/// <summary>
/// A planned change of leader (thesis §3.10). Proposals wait until the successor has the whole log. Then the successor
/// stands for election at once. If it has not taken over after an election time-out, the leader continues.
/// </summary>
internal static class Transfers
{
    public static void Begin(CoreState state, byte target)
    {
        if (state.Leading is not { } leading)
            return;

        byte successor = target != 0 ? target : Choose(state, leading);
        if (leading.Find(successor) is null || !state.Members.Current.IsVoter(successor))
            return;
        leading.Successor = successor;
        leading.IsSuccessorAsked = false;
        leading.TicksOfTransfer = 0;
    }

    /// <summary>Asks the successor to take over as soon as it has the whole log.</summary>
    public static void Ask(CoreState state, LeaderState leading)
    {
        if (leading.Successor == 0 || leading.IsSuccessorAsked)
            return;
        if (leading.Find(leading.Successor) is { } peer && peer.Match == state.Log.LastIndex)
        {
            leading.IsSuccessorAsked = true;
            state.Send(leading.Successor, new TakeOver(state.Term));
        }
    }

    public static void Tick(CoreState state, LeaderState leading)
    {
        if (leading.Successor == 0 || ++leading.TicksOfTransfer < state.Config.ElectionTicks)
            return;
        if (leading.IsSuccessorAsked && leading.Find(leading.Successor) is { } peer)
            Replicator.Lose(peer); // Its disk may hang. It is not chosen again before it answers.
        GiveUp(state, leading);
    }

    /// <summary>Ends the attempt, and appends the proposals that have waited for it.</summary>
    public static void GiveUp(CoreState state, LeaderState leading)
    {
        leading.Successor = 0;
        HeldProposals.Release(state, leading);
    }

    /// <summary>Stops leading, whether or not another member takes over.</summary>
    public static void StepDown(CoreState state, LeaderState leading)
    {
        bool isOneAsked = leading is { Successor: not 0, IsSuccessorAsked: true }; // Two would split the votes.
        if (!isOneAsked && MostAdvanced(state, leading) is { } successor)
            state.Send(successor.Id, new TakeOver(state.Term));
        Following.Follow(state, state.Term, leader: 0);
    }

    /// <summary>
    /// Returns the best successor if it follows, and 0 otherwise: writes would wait for it in vain. Nobody follows a
    /// new leader at first.
    /// </summary>
    private static byte Choose(CoreState state, LeaderState leading) =>
        MostAdvanced(state, leading) is { State: ProgressState.Replicate } best ? best.Id : (byte)0;

    /// <summary>Returns the best successor among the voters that stay; null if none has answered lately.</summary>
    private static PeerProgress? MostAdvanced(CoreState state, LeaderState leading)
    {
        PeerProgress? best = null;
        foreach (PeerProgress peer in leading.Peers)
        {
            bool isBetter = best is null || RankOf(state, peer).CompareTo(RankOf(state, best)) > 0;
            if (peer.IsHeard && isBetter && state.Members.Current.Voters.Contains(peer.Id))
                best = peer;
        }

        return best;
    }

    // A member whose connection has just closed still counts as active, and may have the whole log. Among equals, the
    // next higher number comes first, and the lowest after the highest. So hand-overs in a row go round.
    private static (bool Follows, long Match, bool IsActive, byte Turn) RankOf(CoreState state, PeerProgress peer) =>
        (peer.State == ProgressState.Replicate, peer.Match, peer.IsActive, unchecked((byte)(state.Self - peer.Id)));
}
