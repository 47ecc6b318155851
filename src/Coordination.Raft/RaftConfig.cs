namespace Coordination.Raft;

/// <summary>The settings of a core. Times are in ticks; in production a tick is 50 ms by default.</summary>
internal sealed record RaftConfig
{
    /// <summary>The default of <see cref="MostBytesKeptForMembers"/>.</summary>
    public const long DefaultBytesKeptForMembers = 256 << 20;

    /// <summary>The default of <see cref="MostBytesKeptBehindSnapshot"/>.</summary>
    public const long DefaultBytesKeptBehindSnapshot = 64 << 20;

    /// <summary>The default of <see cref="MostUnwrittenBytes"/>.</summary>
    public const long DefaultUnwrittenBytes = 256 << 20;

    /// <summary>The default of <see cref="ElectionTicks"/>.</summary>
    public const int DefaultElectionTicks = 10;

    /// <summary>The number of this replica, from 1.</summary>
    public required byte Id { get; init; }

    /// <summary>
    /// The incarnation of this replica; null for any. The replica never stands for election if its log names another
    /// incarnation under its number. Such a log belongs to the replica that it has replaced.
    /// </summary>
    public Guid? Incarnation { get; init; }

    /// <summary>The interval between the leader's heartbeats. Default: 1.</summary>
    public int HeartbeatTicks { get; init; } = 1;

    /// <summary>
    /// The election time-out. A follower waits for a leader for this time, and for a random time of up to half of
    /// it. For a candidate that part is twice as long. A leader without a quorum steps down after it. Default: 10.
    /// </summary>
    public int ElectionTicks { get; init; } = DefaultElectionTicks;

    /// <summary>The number of uncommitted entries at which proposals are refused. Default: 10,000.</summary>
    public int MostUncommittedEntries { get; init; } = 10_000;

    /// <summary>The payload of uncommitted entries at which proposals are refused, in bytes. Default: 16 MiB.</summary>
    public long MostUncommittedBytes { get; init; } = 16 << 20;

    /// <summary>
    /// The memory of entries that wait for a leader's disk at which proposals wait too, in bytes. Faster members commit
    /// without that disk, so the limits for uncommitted entries do not cover these. Default: 256 MiB.
    /// </summary>
    public long MostUnwrittenBytes { get; init; } = DefaultUnwrittenBytes;

    /// <summary>
    /// The number of unanswered messages with entries at which a follower gets further entries only once per heartbeat
    /// that it answers. Default: 64.
    /// </summary>
    public int MostMessagesInFlight { get; init; } = 64;

    /// <summary>
    /// The memory of unanswered entries to one follower at which the leader pauses, in bytes. Default: 4 MiB.
    /// </summary>
    public long MostBytesInFlight { get; init; } = 4 << 20;

    /// <summary>
    /// The size limit of a message with entries, in bytes. A larger entry is sent alone. Default: 64 KiB.
    /// </summary>
    public int MostBytesPerMessage { get; init; } = 64 << 10;

    /// <summary>
    /// The number of entries before a snapshot that stay in memory, so that a short absence needs no snapshot. Default:
    /// 10,000.
    /// </summary>
    public int EntriesKeptBehindSnapshot { get; init; } = 10_000;

    /// <summary>The size limit of these entries, in bytes. Default: 64 MiB.</summary>
    public long MostBytesKeptBehindSnapshot { get; init; } = DefaultBytesKeptBehindSnapshot;

    /// <summary>
    /// The size limit of further entries that stay in memory for members that were sent a snapshot and have not caught
    /// up, in bytes. If twice the size of the newest snapshot is more, that is the limit. Default: 256 MiB.
    /// </summary>
    public long MostBytesKeptForMembers { get; init; } = DefaultBytesKeptForMembers;

    /// <summary>The memory that those entries may take however large the snapshot is, in bytes. Default: any.</summary>
    public long RoomForMembersBytes { get; init; } = long.MaxValue;

    /// <summary>
    /// Whether the replica has no other members. Entries then leave the memory once they are applied. Default: false.
    /// </summary>
    public bool IsAlone { get; init; }

    /// <summary>
    /// The number of committed entries that a learner may lack when it becomes a voter. Under load a distant one
    /// always lacks thousands. Default: 20,000.
    /// </summary>
    public int MostEntriesBehindToVote { get; init; } = 20_000;

    /// <summary>The size limit of these entries, in bytes. All writes may wait for them. Default: 4 MiB.</summary>
    public long MostBytesBehindToVote { get; init; } = 4 << 20;
}
