using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A message to the <see cref="SnapshotSender"/>.</summary>
internal abstract record SnapshotSenderMessage
{
    private SnapshotSenderMessage()
    {
    }

    /// <summary>The leader's core asks for a transfer.</summary>
    /// <param name="Peer">The replica that lacks entries.</param>
    /// <param name="Term">The term of the leader.</param>
    /// <param name="LogStart">The least index of a snapshot with which a transfer may start.</param>
    /// <param name="Commit">
    /// The greatest such index. After a hang, the sender may find a snapshot that was committed in a later term.
    /// Leaders of the terms between may lack its entries, and would count the receiver for their own.
    /// </param>
    public sealed record Begin(byte Peer, long Term, long LogStart, long Commit) : SnapshotSenderMessage;

    /// <summary>A replica asks for the next part.</summary>
    public sealed record Continue(byte Peer, PeerMessage.SnapshotWanted Wanted) : SnapshotSenderMessage;

    /// <summary>A replica says that its transfer goes on: it gets parts, or checks the whole snapshot.</summary>
    public sealed record Awaited(byte Peer, long Index) : SnapshotSenderMessage;

    /// <summary>A replica still waits for the snapshot that this one began to send as a leader.</summary>
    public sealed record Resume(byte Peer, long Index) : SnapshotSenderMessage;

    /// <summary>The connection to a replica broke.</summary>
    public sealed record Lost(byte Peer) : SnapshotSenderMessage;

    /// <summary>Lets the sender end transfers that have stopped.</summary>
    public sealed record Tick : SnapshotSenderMessage
    {
        public static Tick Instance { get; } = new();
    }
}
