using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Peers;

/// <summary>Receives the messages of other replicas, on any thread.</summary>
internal interface IPeerReceiver
{
    /// <param name="from">The sender. It need not be a member.</param>
    /// <param name="message">The message.</param>
    void OnMessage(ReplicaIdentity from, PeerMessage message);

    /// <summary>The connection to a peer was lost or refused, or messages to it were dropped.</summary>
    void OnUnreachable(byte peer);

    /// <summary>
    /// A new connection to a peer works. Messages before it may have been lost without a report: in a connection that
    /// was reset, or in the pause after a failed attempt.
    /// </summary>
    void OnConnected(byte peer)
    {
        // Most messages are repeated with each tick.
    }

    /// <summary>
    /// The replica at the address of a peer belongs to another cluster. This is reported at every attempt to connect.
    /// </summary>
    void OnOtherCluster(byte peer)
    {
        // A replica without a cluster can join any.
    }
}
