namespace Coordination.Transports.Raft.Storage;

/// <summary>An open file. Every failure is a <see cref="StorageException"/>.</summary>
internal interface IStorageFile : IReadableFile
{
    /// <summary>Notes the name that the file was given while it is open, so that errors have that one.</summary>
    void OnRenamed(string location);

    /// <summary>Writes all of the bytes. They are durable after the next <see cref="Sync"/>.</summary>
    void Write(long offset, ReadOnlySpan<byte> bytes);

    /// <summary>
    /// Removes the old content that a file of <see cref="IStorage.Reuse"/> has after the written bytes. This is durable
    /// after the next <see cref="Sync"/>.
    /// </summary>
    void Truncate(long length);

    /// <summary>
    /// Returns when everything written is durable. After a failure, the content of the disk is unknown. A second call
    /// would prove nothing, because Linux forgets the data that it could not write.
    /// </summary>
    void Sync();
}
