using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Decides when a replica takes a snapshot, and when replicas compare their states.</summary>
/// <param name="Entries">
/// The number of new entries in the log after which a snapshot is taken. Each time it is raised or lowered at random by
/// up to a quarter, so that replicas do not all write at once.
/// </param>
/// <param name="Bytes">
/// The size of the new entries after which a snapshot is taken, in bytes. It is varied in the same way.
/// </param>
/// <param name="EntriesKept">
/// The number of entries before a snapshot that stay in memory, so that a replica needs no snapshot after a short
/// absence.
/// </param>
/// <param name="EntriesPerDigest">
/// The number of entries between two digests of the state: see <see cref="StateDigests"/>; 0 for no comparison.
/// </param>
internal sealed record SnapshotPolicy(
    long Entries = 100_000, long Bytes = 64 << 20, int EntriesKept = 10_000, int EntriesPerDigest = 1_024)
{
    // The size of a znode in a snapshot, without its name and data.
    private const int StatBytes = 48;

    // A tree with few large znodes counts as one znode for each 200 bytes. Otherwise few small writes would rewrite it.
    private const int BytesPerZnode = 200;

    /// <summary>
    /// The policy of a replica. The log of a large tree grows to half of the tree before the next snapshot. So
    /// snapshots cost each write the same, however large the tree is (Raft thesis §5.1.3). A longer log would delay the
    /// start. In a <see cref="Lull"/>, a tenth of the tree is enough, but not fewer than <see cref="Entries"/>.
    /// </summary>
    public static SnapshotPolicy Production { get; } = new()
    {
        ShareOfTree = 0.5,
        ShareInLull = 0.1,
        LeastBaseBytes = 16 << 20, // A smaller tree costs less than the log between two snapshots.
    };

    /// <summary>The size of a tree from which its snapshots have a base, in bytes. Default: none has one.</summary>
    public long LeastBaseBytes { get; init; } = long.MaxValue;

    /// <summary>The largest size of the changes since a base, as a share of the tree.</summary>
    /// <remarks>A start needs six times as long for a changed znode as for one of the base.</remarks>
    public double ShareOfChanges { get; init; } = 1.0 / 32;

    /// <summary>The least size of the new entries before a snapshot, as a share of the tree.</summary>
    public double ShareOfTree { get; init; }

    /// <summary>The same for the number of new entries in a <see cref="Lull"/>; null to look for none.</summary>
    public double? ShareInLull { get; init; }

    /// <summary>The number of new entries after which a lull is used. <see cref="For"/> sets it.</summary>
    public long EntriesInLull { get; private init; }

    /// <summary>The number of znodes that these limits are for. <see cref="For"/> sets it.</summary>
    public int Znodes { get; private init; }

    /// <summary>The size of the snapshot that these limits are for, in bytes. <see cref="For"/> sets it.</summary>
    public long TreeBytes { get; private init; }

    /// <summary>The size limit of <see cref="EntriesKept"/>, in bytes.</summary>
    public long BytesKept { get; init; } = RaftConfig.DefaultBytesKeptBehindSnapshot;

    /// <inheritdoc cref="RaftConfig.MostBytesKeptForMembers" />
    public long BytesKeptForMembers { get; init; } = RaftConfig.DefaultBytesKeptForMembers;

    /// <inheritdoc cref="RaftConfig.RoomForMembersBytes" />
    public long RoomForMembersBytes { get; init; } = long.MaxValue;

    /// <summary>
    /// The size of the entries between two steps of the <see cref="LogTrimming"/>, in bytes. One or two such steps stay
    /// in memory, beside the entries that are kept before a snapshot. Default: no trimming.
    /// </summary>
    public long BytesPerTrim { get; init; } = long.MaxValue;

    /// <summary>Estimates the size of a snapshot in bytes. It has the parameters of <see cref="For"/>.</summary>
    public static long SizeOf(int znodes, long bytes) => bytes + ((long)StatBytes * znodes);

    /// <summary>
    /// Returns the largest size of the changes since a base, for a tree of this size in bytes; null if it has no base.
    /// </summary>
    public long? MostChangedBytes(long treeBytes) =>
        treeBytes < LeastBaseBytes ? null : (long)(ShareOfChanges * treeBytes);

    /// <summary>Returns the limits for a tree of this size.</summary>
    /// <param name="znodes">The number of znodes.</param>
    /// <param name="bytes">The size of their names and data, in bytes.</param>
    public SnapshotPolicy For(int znodes, long bytes)
    {
        long snapshotBytes = SizeOf(znodes, bytes);
        long size = Math.Max(znodes, snapshotBytes / BytesPerZnode);
        return this with
        {
            Znodes = znodes,
            TreeBytes = snapshotBytes,
            Entries = Math.Max(Entries, (long)(ShareOfTree * size)),
            EntriesInLull = Math.Max(Entries, (long)((ShareInLull ?? ShareOfTree) * size)),
            Bytes = Math.Max(Bytes, (long)(ShareOfTree * snapshotBytes)),
        };
    }
}
