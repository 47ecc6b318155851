namespace Coordination.Transports.Raft.Storage;

/// <summary>Keeps a copy of the last segment with an incomplete batch, as <c>*.torn</c>, for analysis.</summary>
internal static class TornSegments
{
    private const string Extension = ".torn";

    public static void DeleteOld(IStorage storage)
    {
        foreach (string old in storage.List(SegmentName.Directory))
        {
            if (old.EndsWith(Extension, StringComparison.Ordinal))
                storage.Delete($"{SegmentName.Directory}/{old}");
        }
    }

    /// <summary>Writes the copy if there is room. Call it when the log has reserved its own.</summary>
    public static void Keep(IStorage storage, SegmentScan segment)
    {
        string name = segment.Header.Name + Extension;
        try
        {
            using IStorageFile file = storage.Create(name);
            file.Write(0, segment.Bytes.AsSpan(0, segment.EndOfTorn));
        }
        catch (StorageException error) when (error.Fault == StorageFault.Full)
        {
            storage.Delete(name); // The log needs the room more than this copy.
        }
    }
}
