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
/// <param name="patience">The number of requests after which a warning is logged.</param>
/// <param name="logger">The logger.</param>
internal sealed partial class JoinRequests(Member self, IPeers peers, int patience, ILogger logger)
{
    private int _requests;

    /// <summary>Returns why these members can never add this replica; null if they can.</summary>
    public Exception? FindRefusal(Membership members)
    {
        Member[] next = [.. members.Members.ToArray().Where(member => member.Id != self.Id), self];
        return MemberChange.FindExcess(next) is { } excess
            ? new InvalidOperationException($"Replica {self.Id} cannot join. {excess}")
            : null;
    }

    /// <summary>Asks all members, as any of them may lead.</summary>
    public void Send(Membership members)
    {
        var request = new PeerMessage.Change(members.Version, self);
        foreach (Member member in members.Members)
        {
            if (member.Id != self.Id)
                peers.Send(member.Id, request);
        }

        int requests = Interlocked.Increment(ref _requests);
        bool isTaken = members.TryFind(self.Id, out _);
        if (requests == 1)
            Log.Asks(logger, self.Id, isTaken ? "in place of the member with its number" : "as a new member");
        else if (requests == patience)
            Log.StillAsks(logger, self.Id, isTaken ? " The member with its number must be stopped." : "");
    }
}
