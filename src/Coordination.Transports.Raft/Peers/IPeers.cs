using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Sends messages to the other replicas without waiting for them. The messages to one replica arrive in order, or are
/// lost. No message of an earlier connection arrives after one of a later connection.
/// </summary>
internal interface IPeers : IAsyncDisposable
{
    /// <summary>Starts to send and to receive.</summary>
    /// <param name="receiver">Gets the received messages.</param>
    /// <param name="self">Returns the identity of this replica, which is sent to the others.</param>
    void Start(IPeerReceiver receiver, Func<ReplicaIdentity> self);

    /// <summary>Sets the members to connect to.</summary>
    void Connect(Membership members);

    /// <summary>Forgets the members, because those of another cluster may follow. Their addresses stay.</summary>
    void ForgetMembers()
    {
        // A replica that runs alone has no routes.
    }

    /// <summary>Sets the addresses at which discovery has found other replicas, each number once.</summary>
    void Suggest(IReadOnlyList<RaftPeer> found)
    {
        // Only a real network needs addresses.
    }

    /// <summary>
    /// Sends a message. If too much waits for the peer, the message is dropped and the peer is reported as unreachable.
    /// </summary>
    void Send(byte peer, PeerMessage message);

    /// <summary>Replaces the connection to a replica before the next message, as it may be lost unnoticed.</summary>
    void Renew(byte peer)
    {
        // Only a real network has connections that look sound and deliver nothing.
    }

    /// <summary>Replaces the connection that <see cref="Answer"/> uses, as the other method does.</summary>
    void Renew(ReplicaIdentity stranger)
    {
        // Only a real network has connections that look sound and deliver nothing.
    }

    /// <summary>Answers a replica that is not a member. A member may have the same number.</summary>
    void Answer(ReplicaIdentity stranger, PeerMessage message);

    /// <summary>
    /// Receives nothing more, and still sends what waits. Other replicas then try the other addresses that they know
    /// for this number.
    /// </summary>
    void StopListening()
    {
        // Only a real network has addresses.
    }

    /// <summary>
    /// Closes all connections, and makes no others. The other replicas notice this at once. It does not wait.
    /// </summary>
    void Close();
}
