namespace Coordination.Transports.Raft.Storage;

/// <summary>The fault of a data directory, or of the disk below it.</summary>
internal enum StorageFault
{
    /// <summary>The disk or its file system reported an error.</summary>
    Failed,

    /// <summary>No space is left.</summary>
    Full,

    /// <summary>Another replica has the directory open, in this process or another.</summary>
    InUse,

    /// <summary>The directory belongs to another replica or cluster.</summary>
    Foreign,

    /// <summary>Durable data has changed or is missing.</summary>
    Damaged,

    /// <summary>The replica was removed from its cluster.</summary>
    Removed,

    /// <summary>A later version wrote the data, in a format that this version cannot read.</summary>
    TooNew,

    /// <summary>The tree differs from that of the other replicas. The snapshots may have that tree too.</summary>
    Diverged,
}
