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
        byte successor = target == 0 ? MostAdvanced(state, leading) : target;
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
        if (leading.Successor != 0 && ++leading.TicksOfTransfer >= state.Config.ElectionTicks)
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
        byte successor = MostAdvanced(state, leading);
        if (successor != 0)
            state.Send(successor, new TakeOver(state.Term));
        Following.Follow(state, state.Term, leader: 0);
    }

    private static byte MostAdvanced(CoreState state, LeaderState leading)
    {
        PeerProgress? best = null;
        foreach (PeerProgress peer in leading.Peers)
        {
            bool isBetter = best is null || RankOf(peer).CompareTo(RankOf(best)) > 0;
            if (peer.IsHeard && isBetter && state.Members.Current.IsVoter(peer.Id))
                best = peer;
        }

        return best?.Id ?? 0;
    }

    // A member whose connection has just closed still counts as active, and may have the whole log.
    private static (bool Follows, long Match, bool IsActive) RankOf(PeerProgress peer) =>
        (peer.State == ProgressState.Replicate, peer.Match, peer.IsActive);
}
