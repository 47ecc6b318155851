namespace Coordination.Transports.Raft.Replicas;

/// <summary>How long a <see cref="Lull"/> has lasted.</summary>
internal enum LullLength
{
    /// <summary>The replica is busy.</summary>
    None,

    /// <summary>It may be a gap between two batches. That is enough to write a snapshot at full speed.</summary>
    Short,

    /// <summary>It has lasted for a second. That is enough to take a snapshot early.</summary>
    Long,
}
