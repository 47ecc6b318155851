namespace Coordination.Transports.Raft.Storage;

/// <summary>Replaces and deletes files, in the same way on every storage.</summary>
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

    /// <summary>Deletes a file, unless Windows refuses that because another program has it open.</summary>
    public static void DeleteUnlessOpen(this IStorage storage, string name)
    {
        try
        {
            storage.Delete(name);
        }
        catch (StorageException error) when (DiskError.IsOpenElsewhere(error))
        {
            // A backup program or a scanner reads it. The next snapshot finds the file again.
        }
    }
}
