using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Asks an existing cluster to add this replica: see <see cref="RaftReplicaOptions.AutoJoin"/>. A request names this
/// directory's incarnation and the version of the members. So it can be repeated for ever, and a late one does nothing.
/// </summary>
/// <param name="self">This replica, as the member that it wants to be.</param>
/// <param name="peers">The connections to the other replicas.</param>
/// <param name="patience">The number of rounds of requests after which a warning is logged.</param>
/// <param name="logger">The logger.</param>
internal sealed partial class JoinRequests(Member self, IPeers peers, int patience, ILogger logger)
{
    private const string NeedsLeader = "Most members must be connected to a leader without FixedPeers. "
        + "If most have lost their directories, salvage a remaining one or restore a backup.";

    private const string NeedsNumber = "The member with its number must be stopped.";

    private long _requests;

    /// <summary>Asks all members, as any of them may lead. It asks nobody while the cluster has no room.</summary>
    /// <param name="members">The newest members that this replica has heard of.</param>
    public void Send(Membership members)
    {
        Member[] others = [.. members.Members.ToArray().Where(member => member.Id != self.Id)];
        string? excess = MemberChange.FindExcess([.. others, self]);
        foreach (Member member in excess is null ? others : [])
            peers.Send(member.Id, new PeerMessage.Change(members.Version, self));

        long requests = Interlocked.Increment(ref _requests);
        bool isTaken = others.Length < members.Members.Length;
        if (requests == 1)
            Log.Asks(logger, self.Id, isTaken ? "in place of the member with its number" : "as a new member");
        else if (requests == patience)
            Log.StillAsks(logger, self.Id, excess ?? (isTaken ? $"{NeedsNumber} {NeedsLeader}" : NeedsLeader));
    }
}
