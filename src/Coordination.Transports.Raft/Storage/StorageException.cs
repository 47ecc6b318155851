namespace Coordination.Transports.Raft.Storage;

/// <summary>A fault of a replica's storage, which ends the replica.</summary>
/// <param name="fault">The kind of the fault.</param>
/// <param name="message">One sentence that names the file, and the offset if there is one.</param>
/// <param name="inner">The error of the operating system.</param>
internal sealed class StorageException(StorageFault fault, string message, Exception? inner = null)
    : IOException(message, inner)
{
    public StorageFault Fault { get; } = fault;

    /// <summary>Whether all file handles are used up. That says nothing about the disk, and may pass.</summary>
    public bool LacksHandles { get; init; }

    /// <summary>Whether files were moved or deleted while the replica ran. Answered writes may be missing.</summary>
    public bool IsDisplaced { get; init; }
}
