using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// A message to the <see cref="SnapshotSender"/>. With only a replica, the connection to it broke. With a replica and
/// an index, that replica still waits for the snapshot that this one began as a leader. The default value
/// lets the sender end transfers that have stopped.
/// </summary>
/// <param name="Peer">The replica that lacks entries.</param>
/// <param name="Term">The term of the leader, to start a transfer; otherwise 0.</param>
/// <param name="Wanted">The request for the next part; null if there is none.</param>
/// <param name="LogStart">The least index of a snapshot with which a transfer may start.</param>
/// <param name="Commit">
/// The greatest such index. After a hang, the sender may find a snapshot that was committed in a later term. Leaders of
/// the terms between may lack its entries, and would count the receiver for their own.
/// </param>
internal readonly record struct SnapshotSenderMessage(
    byte Peer, long Term, PeerMessage.SnapshotWanted? Wanted, long LogStart = 0, long Commit = 0);
