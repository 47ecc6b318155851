using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Transports.Raft.Peers;

/// <summary>A message between replicas: one of the records below. Any message may be lost.</summary>
internal abstract record PeerMessage
{
    private PeerMessage()
    {
    }

    /// <summary>A message between the cores of two replicas.</summary>
    public sealed record Core(RaftMessage Message) : PeerMessage;

    /// <summary>Commands of the sender's clients, for the leader's log.</summary>
    /// <param name="Term">The leader's term. A leader of another term ignores the message.</param>
    /// <param name="Run">
    /// A random number from the sender's start. After each start, the sender numbers its commands anew.
    /// </param>
    /// <param name="Attempt">
    /// Increases whenever the sender starts again with its oldest uncommitted command, because messages may have been
    /// lost.
    /// </param>
    /// <param name="Part">The position of this message in the attempt, from 0.</param>
    /// <param name="Proposals">The commands, in the order of their numbers.</param>
    public sealed record Commands(
        long Term, long Run, int Attempt, int Part, ReadOnlyMemory<Proposal> Proposals) : PeerMessage;

    /// <summary>Asks whether a replica is still in a term.</summary>
    /// <param name="Term">The sender's term.</param>
    /// <param name="SentAt">The time by the sender's clock. Only the sender uses it.</param>
    /// <param name="Level">The feature level of the sender: see <see cref="Replicas.FeatureLevels"/>.</param>
    /// <param name="Serves">Whether the sender serves clients.</param>
    public sealed record Ping(long Term, long SentAt, byte Level, bool Serves) : PeerMessage;

    /// <summary>
    /// Confirms the term of a <see cref="Ping"/>. A leader answers a follower only while a quorum confirms the leader
    /// itself (<see cref="Replicas.Exchanges"/>).
    /// </summary>
    /// <param name="Term">The term of the ping.</param>
    /// <param name="SentAt">The time of the ping.</param>
    /// <param name="Commit">The last index that the answering replica knows to be committed.</param>
    public sealed record Pong(long Term, long SentAt, long Commit) : PeerMessage;

    /// <summary>
    /// A replica without a cluster sends it to find or found one. A member answers with it to such a replica, and to
    /// one that is not a member.
    /// </summary>
    /// <param name="Seeds">
    /// The checksum of the members in the sender's options and of the tree that the cluster begins with. It must be
    /// equal on all founders. With it the sender agrees to found a cluster. Otherwise it is <see cref="NoFounding"/>.
    /// </param>
    /// <param name="Members">
    /// The members, in the format of <see cref="MembershipCodec"/>; empty without a cluster.
    /// </param>
    /// <param name="Level">As in <see cref="Ping"/>.</param>
    public sealed record Greeting(uint Seeds, ReadOnlyMemory<byte> Members, byte Level) : PeerMessage
    {
        public const uint NoFounding = 0;

        /// <summary>Returns the answer of a member.</summary>
        public static Greeting Of(Membership members, byte level) =>
            new(NoFounding, MembershipCodec.Encode(members), level);
    }

    /// <summary>
    /// Asks the leader to add, change or remove a member. A replica that is no member may ask only for itself.
    /// </summary>
    /// <param name="Basis">
    /// The version of the members on which the request is based. If the leader has another version, it ignores the
    /// request, which may be outdated. But see <see cref="AnyVersion"/>.
    /// </param>
    /// <param name="Wanted">See <see cref="Membership.With"/>.</param>
    public sealed record Change(long Basis, Member Wanted) : PeerMessage
    {
        /// <summary>
        /// The basis of a member's announcement of its address. It changes nothing else, and the member may have missed
        /// other changes while the leader could not reach it.
        /// </summary>
        public const long AnyVersion = 0;
    }

    /// <summary>
    /// The digest of a replica's state, for the leader's log: see <see cref="Replicas.StateDigests"/>.
    /// </summary>
    public sealed record Digest(ReadOnlyMemory<byte> Payload) : PeerMessage;

    /// <summary>A part of the leader's newest snapshot.</summary>
    /// <param name="Term">The leader's term.</param>
    /// <param name="Position">The last entry in the snapshot.</param>
    /// <param name="Offset">The offset of the part in the file.</param>
    /// <param name="Length">The length of the file, in bytes.</param>
    /// <param name="Bytes">The content of the part.</param>
    public sealed record SnapshotPart(
        long Term, LogPosition Position, long Offset, long Length, ReadOnlyMemory<byte> Bytes) : PeerMessage;

    /// <summary>Says that a replica receives a snapshot: see <see cref="Replicas.SnapshotNotices"/>.</summary>
    /// <param name="Index">The last entry in the snapshot.</param>
    /// <param name="Sender">The replica that sends the snapshot; 0 while the transfer stands still.</param>
    public sealed record SnapshotNotice(long Index, byte Sender) : PeerMessage;

    /// <summary>Asks for the next part of a snapshot.</summary>
    /// <param name="Position">The position of the snapshot.</param>
    /// <param name="Offset">
    /// The number of bytes received so far. The length of the file confirms a complete snapshot. <see cref="Refused"/>
    /// reports a damaged one. 0 says that the receiver lacks the earlier parts of a continued transfer.
    /// </param>
    public sealed record SnapshotWanted(LogPosition Position, long Offset) : PeerMessage
    {
        /// <summary>The offset that reports a damaged snapshot. It is above all real offsets.</summary>
        public const long Refused = long.MaxValue;
    }
}
