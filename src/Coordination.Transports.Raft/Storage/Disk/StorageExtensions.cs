namespace Coordination.Transports.Raft.Storage;

/// <summary>Writes small files as a whole.</summary>
internal static class StorageExtensions
{
    /// <summary>Replaces a file of the top directory. A power cut leaves either the old file or the new one.</summary>
    public static void Replace(this IStorage storage, string name, ReadOnlySpan<byte> content)
    {
        string unfinished = $"{name}.tmp";
        using (IStorageFile file = storage.Create(unfinished))
        {
            file.Write(0, content);
            file.Sync();
        }

        storage.Rename(unfinished, name);
        storage.SyncDirectory("");
    }
}
