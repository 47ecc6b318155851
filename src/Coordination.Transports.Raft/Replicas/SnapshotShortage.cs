namespace Coordination.Transports.Raft.Replicas;

/// <summary>What a snapshot has lacked. The replica goes on without it.</summary>
internal enum SnapshotShortage
{
    None,

    /// <summary>Room on the disk, or within a quota.</summary>
    Room,

    /// <summary>A free file handle.</summary>
    Handles,

    /// <summary>Room on the heap.</summary>
    Memory,
}
