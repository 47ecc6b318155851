using Coordination.Raft.Members;

namespace Coordination.Raft;

/// <summary>
/// The content of a replica's disk at its start, all of it durable. A cluster begins with one entry, the same on all
/// members: index 1, term 1, <see cref="EntryKind.Members"/>, with a <see cref="HardState"/> of term 1 and commit 1.
/// </summary>
/// <param name="HardState">The last one written.</param>
/// <param name="Snapshot">
/// The last entry in the state machine: that of the newest snapshot, or a later committed one; default for none. If the
/// log ends before this entry, or has another one there, the snapshot replaces the log. The first
/// <see cref="RaftOutput.Append"/> then says so.
/// </param>
/// <param name="MembersAtSnapshot">
/// The configuration at the snapshot. Without a snapshot: null, or the members that another replica reported to this
/// new one.
/// </param>
/// <param name="LogStart">
/// The position before the first entry, at most that of the snapshot. With entries from before the snapshot, a follower
/// that lacks only these needs no snapshot.
/// </param>
/// <param name="Entries">The entries, without a gap.</param>
internal sealed record RestoredState(
    HardState HardState,
    LogPosition Snapshot,
    Membership? MembersAtSnapshot,
    LogPosition LogStart,
    ReadOnlyMemory<Entry> Entries);
