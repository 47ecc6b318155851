using Coordination.Work;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The options for writing a data directory. A directory can be opened with other options than before.
/// </summary>
internal sealed record StorageOptions
{
    /// <summary>The default of <see cref="SegmentBytes"/>.</summary>
    public const int UsualSegmentBytes = 16 << 20;

    /// <summary>
    /// The size of a segment of the log, in bytes, a multiple of 4 KiB. A larger entry gets a larger segment. Default:
    /// 16 MiB.
    /// </summary>
    public int SegmentBytes { get; init; } = UsualSegmentBytes;

    /// <summary>Creates incarnations and nonces. Simulations use a seeded one.</summary>
    public Random Random { get; init; } = Random.Shared;

    /// <summary>The clock for the creation time of a directory, and for the <see cref="SegmentGuard"/>.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Prepares segments in advance; null to prepare each one when it is needed.</summary>
    public IWorkScheduler? Background { get; init; }

    /// <summary>
    /// Runs the actors that wait for the disk; null for the scheduler of the replica. Simulations use a slow one.
    /// </summary>
    public IWorkScheduler? Scheduler { get; init; }

    /// <summary>Delays the check of the files at a start; null to check them at once.</summary>
    public CheckDelay? CheckDelay { get; init; }

    /// <summary>The size of the largest batch that fits into a new segment of the usual size, in bytes.</summary>
    public int SegmentRoom => SegmentBytes - SegmentHeader.Size - Batch.EndBytes;

    public ulong NewNonce() => (ulong)Random.NextInt64(long.MinValue, long.MaxValue);
}
