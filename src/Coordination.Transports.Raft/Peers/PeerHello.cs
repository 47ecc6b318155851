using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Peers;

/// <summary>The first message of a replica on a connection.</summary>
/// <param name="Replica">The identity of the replica.</param>
/// <param name="Port">The port on which the replica accepts connections.</param>
/// <param name="TickMs">See <see cref="RaftReplicaOptions.Tick"/>; 0 if the replica does not tell it.</param>
internal readonly record struct PeerHello(ReplicaIdentity Replica, ushort Port, ushort TickMs = 0);
