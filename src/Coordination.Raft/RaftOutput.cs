using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Raft;

/// <summary>An output of a core: one of the records below. See <see cref="RaftCore"/>.</summary>
internal abstract record RaftOutput
{
    private RaftOutput()
    {
    }

    /// <summary>
    /// A write to the disk; the only output that needs it. Write its parts in their order, and the writes in the order
    /// of their numbers. Several may share one flush. When everything is durable, send the messages of
    /// <paramref name="ThenSend"/> and pass <see cref="RaftInput.Persisted"/>. If <see cref="IsEmpty"/>, there is
    /// nothing to write, and the messages only wait for earlier writes. While 1,024 writes are pending, the core drops
    /// such messages, as a network may.
    /// </summary>
    /// <param name="Sequence">The number of the write. It increases by one.</param>
    /// <param name="HardState">
    /// Replaces the last one; null if term and vote are unchanged and no entry is written.
    /// </param>
    /// <param name="Snapshot">
    /// Set if a snapshot replaces the log. Then no earlier entry is valid any more, and the following ones begin after
    /// this position. The snapshot itself is durable already.
    /// </param>
    /// <param name="TruncateFrom">Entries from this index on are no longer valid; 0 for none.</param>
    /// <param name="Entries">New entries, without a gap. They follow the rest of the log.</param>
    /// <param name="ThenSend">Messages that promise the content of this write.</param>
    public sealed record Append(
        long Sequence,
        HardState? HardState,
        LogPosition? Snapshot,
        long TruncateFrom,
        ReadOnlyMemory<Entry> Entries,
        ReadOnlyMemory<Send> ThenSend) : RaftOutput
    {
        public bool IsEmpty => HardState is null && Snapshot is null && TruncateFrom == 0 && Entries.IsEmpty;
    }

    /// <summary>A message to send at once, while the disk works. It may be lost.</summary>
    public sealed record Send(byte Peer, RaftMessage Message) : RaftOutput;

    /// <summary>
    /// Committed entries for the state machine, in this order. Each entry comes exactly once, unless an
    /// <see cref="InstallSnapshot"/> contains it.
    /// </summary>
    public sealed record Apply(ReadOnlyMemory<Entry> Entries) : RaftOutput;

    /// <summary>
    /// The state machine must load this snapshot. It came from the leader and is durable here. Later entries follow it.
    /// </summary>
    public sealed record InstallSnapshot(LogPosition Position, Membership Members) : RaftOutput;

    /// <summary>
    /// A follower lacks entries that have left the memory, so it needs the newest snapshot. When all of it is durable
    /// there, the follower's replica passes a <see cref="SnapshotReceived"/> of this term to its core. Pass
    /// <see cref="RaftInput.SnapshotSent"/> when the transfer ends, successfully or not.
    /// </summary>
    /// <param name="Peer">The follower.</param>
    /// <param name="Term">The term of this leader.</param>
    /// <param name="LogStart">The index before the entries in memory. An older snapshot does not help.</param>
    public sealed record SendSnapshot(byte Peer, long Term, long LogStart) : RaftOutput;

    /// <summary>
    /// A read that waits for this token may be answered as soon as the entry with this index is applied here.
    /// </summary>
    public sealed record ReadReady(long Token, long Index) : RaftOutput;

    /// <summary>No index was found, as the leader is gone or did not answer. The caller may ask again.</summary>
    public sealed record ReadFailed(long Token) : RaftOutput;

    /// <summary>
    /// These proposals are in the log of this leader, the first at <paramref name="FirstIndex"/> and the others after
    /// it. They have happened when <see cref="Apply"/> returns entries with the same index and term. If it returns
    /// others in their place, they never will.
    /// </summary>
    public sealed record Accepted(ReadOnlyMemory<Proposal> Proposals, long FirstIndex, long Term) : RaftOutput;

    /// <summary>These proposals did not happen, and never will.</summary>
    /// <param name="Proposals">The refused proposals: all, or the last ones.</param>
    /// <param name="Reason">The reason of the refusal.</param>
    /// <param name="Leader">The present leader; 0 if it is not known.</param>
    public sealed record Refused(ReadOnlyMemory<Proposal> Proposals, RefusalReason Reason, byte Leader) : RaftOutput;

    /// <summary>The role, the term or the leader has changed.</summary>
    /// <param name="Role">The role of this member.</param>
    /// <param name="Term">The current term.</param>
    /// <param name="Leader">The leader; 0 if it is not known.</param>
    public sealed record RoleChanged(RaftRole Role, long Term, byte Leader) : RaftOutput;

    /// <summary>
    /// The members have changed, by the newest entry of the log that names them, committed or not. Keep connections to
    /// these.
    /// </summary>
    public sealed record MembersChanged(Membership Members) : RaftOutput;
}
