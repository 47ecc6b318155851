using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Tells the errors that only cost a snapshot from those that end a replica.</summary>
internal static class SnapshotShortages
{
    public static SnapshotShortage Of(Exception error) => error switch
    {
        StorageException { Fault: StorageFault.Full } => SnapshotShortage.Room,
        StorageException { LacksHandles: true } => SnapshotShortage.Handles,
        OutOfMemoryException => SnapshotShortage.Memory,
        _ => SnapshotShortage.None,
    };
}
