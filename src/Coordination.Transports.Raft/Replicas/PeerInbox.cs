using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Passes the messages of other replicas to the parts that process them.</summary>
/// <param name="parts">The parts.</param>
/// <param name="silent">Records which replicas were heard.</param>
/// <param name="roster">The members of the cluster.</param>
/// <param name="levels">The feature levels of the members.</param>
/// <param name="isFixed">See <see cref="RaftReplicaOptions.FixedPeers"/>.</param>
/// <param name="onRemoved">Called when this replica was removed from the cluster.</param>
/// <param name="fail">Called when the directory of this replica belongs to another cluster than the others.</param>
internal sealed class PeerInbox(
    ReplicaParts parts,
    SilentReplicas silent,
    Roster roster,
    FeatureLevels levels,
    bool isFixed,
    Action onRemoved,
    Action<Exception> fail) : IPeerReceiver
{
    // There is one attempt in 100 ms at most. So the members of the right cluster have a second to connect first.
    private const int MostRefusals = 10;

    private readonly int[] _refusals = new int[byte.MaxValue + 1];
    private volatile bool _hasHeardMember;

    public void OnMessage(ReplicaIdentity from, PeerMessage message)
    {
        parts.Links.OnMessage(from.ReplicaId, message);
        if (message is PeerMessage.Greeting greeting)
        {
            Greet(from, greeting);
        }
        else if (roster.Has(from))
        {
            _hasHeardMember = true;
            if (message is PeerMessage.Ping { Serves: true })
                silent.OnHeard(from.ReplicaId);
            else if (message is PeerMessage.Ping)
                silent.OnIdle(from.ReplicaId);
            Take(from.ReplicaId, message);
        }
        else if (message is PeerMessage.Change change && !isFixed && IsAboutSender(from, change))
        {
            Take(from.ReplicaId, change);
        }
        else if (from.ClusterId == roster.Self.ClusterId)
        {
            TakeOfStranger(from, message);
        }
    }

    public void OnUnreachable(byte peer)
    {
        silent.OnUnreachable(peer);
        parts.Core.Post(new CoreMessage(new RaftInput.PeerUnreachable(peer)));
    }

    public void OnConnected(byte peer) => parts.Core.Post(new CoreMessage(null, Peer: peer, IsConnected: true));

    /// <summary>
    /// Ends this replica if most of its members belong to another cluster, and none has ever connected. It has the
    /// directory of another cluster, for example after directories were mixed up, and would wait for ever.
    /// </summary>
    public void OnOtherCluster(byte peer)
    {
        if (Interlocked.Increment(ref _refusals[peer]) < MostRefusals || _hasHeardMember)
            return;
        byte[] voters = roster.Settled.Voters.ToArray();
        byte[] others = Array.FindAll(voters, voter => Volatile.Read(ref _refusals[voter]) >= MostRefusals);
        if (others.Length <= voters.Length / 2)
            return;
        fail(new StorageException(StorageFault.Foreign,
            $"The directory of replica {roster.Self.ReplicaId} belongs to another cluster than the replicas "
            + $"{string.Join(", ", others)} at the addresses of its members. Start it with its own directory, or "
            + "correct Peers."));
    }

    private static bool IsAboutSender(ReplicaIdentity from, PeerMessage.Change change) =>
        change.Wanted.Id == from.ReplicaId && change.Wanted.Incarnation == from.Incarnation;

    private void Take(byte peer, PeerMessage message)
    {
        switch (message)
        {
            case PeerMessage.Core core:
                parts.Core.Post(new CoreMessage(new RaftInput.Receive(peer, core.Message)));
                break;
            case PeerMessage.Change { Basis: not PeerMessage.Change.AnyVersion } when isFixed:
                break; // This replica would refuse its own directory at its next start.
            case PeerMessage.Commands or PeerMessage.Ping or PeerMessage.Pong or PeerMessage.Change
                or PeerMessage.Digest or PeerMessage.SnapshotNotice:
                parts.Core.Post(new CoreMessage(null, Heard: message, Peer: peer));
                break;
            case PeerMessage.SnapshotPart part:
                parts.Receiver.Offer((peer, part), SnapshotReceiver.MostWaitingParts);
                break;
            case PeerMessage.SnapshotWanted wanted:
                parts.Sender.Post(new SnapshotSenderMessage.Continue(peer, wanted));
                break;
        }
    }

    /// <summary>
    /// Handles a message of a replica that is not a known member. It may have joined while this replica was away, and
    /// may lead by now (Raft paper §6). So this replica follows it and votes for it, but does not count its answers. If
    /// it was removed instead, the answer tells it so.
    /// </summary>
    private void TakeOfStranger(ReplicaIdentity from, PeerMessage message)
    {
        if (message is PeerMessage.SnapshotPart or PeerMessage.Core
            {
                Message: AppendRequest or Heartbeat or CommitNotice or TakeOver or VoteRequest
            })
            Take(from.ReplicaId, message);
        if (message is not (PeerMessage.Core { Message: VoteRequest } or PeerMessage.Ping))
            return;
        if (parts.Receiver.GetsPartsOf(from.ReplicaId))
            parts.Peers.Answer(from, Members()); // A new connection would interrupt its snapshot.
        else
            parts.Links.Answer(from, Members(), parts.Peers);
    }

    private void Greet(ReplicaIdentity from, PeerMessage.Greeting greeting)
    {
        if (!greeting.Members.IsEmpty)
        {
            if (MembershipCodec.TryDecode(greeting.Members.Span, out Membership? members)
                && roster.IsRemovedBy(members))
                onRemoved();
        }
        else if (roster.Has(from))
        {
            parts.Peers.Send(from.ReplicaId, Members());
        }
        else
        {
            if (greeting.Level >= levels.InForce) // Otherwise the answer shows that it is too old.
                roster.OnApplicant(from);
            parts.Links.Answer(from, Members(), parts.Peers);
        }
    }

    private PeerMessage.Greeting Members() => PeerMessage.Greeting.Of(roster.Settled, levels.Own);
}
