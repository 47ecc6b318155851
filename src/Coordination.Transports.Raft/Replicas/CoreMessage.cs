using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A message to the <see cref="CoreActor"/>. One of its five kinds of content is set.</summary>
/// <param name="Input">An input of the core.</param>
/// <param name="Wanted">A command or a sync of a client of this replica.</param>
/// <param name="Heard">A message from a replica that is not for the core.</param>
/// <param name="Peer">The other replica of <paramref name="Heard"/> or <paramref name="IsConnected"/>.</param>
/// <param name="IsConnected">Whether it reports a new connection: see <see cref="IPeerReceiver.OnConnected"/>.</param>
/// <param name="HandedOver">A request to hand the leadership over: see <see cref="HandOver.Begin"/>.</param>
internal readonly record struct CoreMessage(
    RaftInput? Input,
    Proposed Wanted = default,
    PeerMessage? Heard = null,
    byte Peer = 0,
    bool IsConnected = false,
    Completion<bool>? HandedOver = null);
