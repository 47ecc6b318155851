using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Raft;

/// <summary>An input of a core: one of the records below.</summary>
internal abstract record RaftInput
{
    private RaftInput()
    {
    }

    /// <summary>
    /// A tick of the clock. If several are late, as after a pause of the process, only one is passed: never several in
    /// a burst.
    /// </summary>
    public sealed record Tick : RaftInput
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }

    /// <summary>A message has arrived. Messages may be lost, repeated and reordered.</summary>
    /// <param name="Peer">The sender, as authenticated by its connection.</param>
    /// <param name="Message">The message, read by <see cref="MessageCodec"/>.</param>
    public sealed record Receive(byte Peer, RaftMessage Message) : RaftInput;

    /// <summary>
    /// Proposes entries, in this order. The answer is <see cref="RaftOutput.Accepted"/> or
    /// <see cref="RaftOutput.Refused"/>, or the first for some proposals and the second for the rest.
    /// </summary>
    public sealed record Propose(ReadOnlyMemory<Proposal> Proposals) : RaftInput;

    /// <summary>
    /// Asks for an index that covers every completed write. Any member can answer, with
    /// <see cref="RaftOutput.ReadReady"/> or <see cref="RaftOutput.ReadFailed"/>.
    /// </summary>
    public sealed record ReadIndex(long Token) : RaftInput;

    /// <summary>
    /// The <see cref="RaftOutput.Append"/> with this number, and all before it, are durable: they survive a power loss.
    /// </summary>
    public sealed record Persisted(long Sequence) : RaftInput;

    /// <summary>
    /// A snapshot of the state after this entry is complete and durable. Entries that it replaces leave the memory.
    /// A shell that lacks memory may say so without a snapshot. It must then keep those entries on the disk, and take a
    /// snapshot when <see cref="RaftOutput.SendSnapshot"/> needs one.
    /// </summary>
    /// <param name="Index">The last entry in the snapshot.</param>
    /// <param name="Bytes">The size of the snapshot. See <see cref="RaftConfig.MostBytesKeptForMembers"/>.</param>
    /// <param name="Awaited">
    /// The last entry in each snapshot that another member receives; null for none. The entries after it stay within
    /// the same limit, also on a follower.
    /// </param>
    public sealed record SnapshotReady(long Index, long Bytes = 0, IReadOnlyList<long>? Awaited = null) : RaftInput;

    /// <summary>
    /// The transfer that <see cref="RaftOutput.SendSnapshot"/> asked for has ended, successfully or not.
    /// </summary>
    public sealed record SnapshotSent(byte Peer) : RaftInput;

    /// <summary>
    /// A connection to this member was lost or refused, or messages to it were dropped. If it is the leader, or the
    /// candidate that has this member's vote, an election begins soon: a process that dies closes its connections.
    /// </summary>
    public sealed record PeerUnreachable(byte Peer) : RaftInput;

    /// <summary>
    /// Changes the members and their roles. The answer is that of a proposal. The change is complete when the last
    /// resulting entry of kind <see cref="EntryKind.Members"/> is applied: the one whose configuration is not
    /// <see cref="Membership.IsJoint"/>.
    /// </summary>
    /// <param name="Token">An id of the caller, as for a proposal.</param>
    /// <param name="Members">All members after the change.</param>
    public sealed record ChangeMembers(long Token, ReadOnlyMemory<Member> Members) : RaftInput
    {
        /// <summary>Replaces <see cref="Membership.Context"/>; null to keep it.</summary>
        public ReadOnlyMemory<byte>? Context { get; init; }
    }

    /// <summary>
    /// Hands the leadership over if this member leads. Proposals wait meanwhile. If no other member takes over within
    /// an election time-out, this member continues to lead.
    /// </summary>
    /// <param name="Target">A voter; 0 for the one with the longest log, if any follows this leader.</param>
    public sealed record TransferLeadership(byte Target) : RaftInput;

    /// <summary>Starts an election now, if the other members agree that there is no leader.</summary>
    public sealed record Campaign : RaftInput
    {
        private Campaign()
        {
        }

        public static Campaign Instance { get; } = new();
    }
}
