using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Lowers the limits of a replica to shares of the memory that its process may use. The usual limits add up to more
/// than 1 GiB, and many containers have less. None of them decides a result, so they may differ between members.
/// Simulations do not use this type: a seed must run alike on every machine.
/// </summary>
/// <param name="Bytes">The memory of the process, in bytes.</param>
internal readonly record struct MemoryShares(long Bytes)
{
    private const int Mebibyte = 1 << 20;

    // Each new segment costs several syncs, so it should take a few of the largest usual writes.
    private const int LeastSegmentBytes = 4 * Mebibyte;

    // More than a server takes from one connection. So a single client that imports data is slowed down, not refused.
    private const int LeastPendingBytes = 20 * Mebibyte;

    /// <summary>In a container, .NET allows three quarters of the container's limit by default.</summary>
    public static MemoryShares OfProcess => new(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    /// <summary>The size of a new segment of the log. A start has about six segments in memory.</summary>
    public int SegmentBytes =>
        (int)Math.Clamp(Bytes / 64 / Mebibyte * Mebibyte, LeastSegmentBytes, StorageOptions.UsualSegmentBytes);

    /// <summary>Lowers the limits for the writes that a replica holds.</summary>
    public void Limit(RaftReplicaOptions options)
    {
        options.PendingBytes = Math.Min(options.PendingBytes, Math.Max(LeastPendingBytes, Bytes / 8));
        options.BacklogBytes = Math.Min(options.BacklogBytes, Bytes / 8);
        options.UnwrittenBytes = Math.Min(options.UnwrittenBytes, Bytes / 8);
        SnapshotPolicy usual = options.Snapshots;
        options.Snapshots = usual with
        {
            Bytes = Math.Min(usual.Bytes, Bytes / 16), // A start without any snapshot has the whole log in memory.
            BytesPerTrim = Bytes / 32,
            BytesKept = Math.Min(usual.BytesKept, Bytes / 16),
            RoomForMembersBytes = Bytes / 8,
        };
    }
}
