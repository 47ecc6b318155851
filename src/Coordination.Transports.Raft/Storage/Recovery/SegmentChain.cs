namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The segments that continue each other, up to the newest. A deletion may be unsynced, so its segment may reappear
/// after a power loss. It is then separate from the chain, or continues it at the front, where it does no harm.
/// </summary>
/// <param name="Segments">Their headers, the oldest first; at least one.</param>
/// <param name="Lengths">The sizes of their files in bytes. An earlier start may have used another size.</param>
/// <param name="Gap">The reason why the chain goes no further back.</param>
internal sealed record SegmentChain(List<SegmentHeader> Segments, List<long> Lengths, StorageException Gap)
{
    public static SegmentChain Find(DataDirectory directory)
    {
        long[] batches =
        [
            .. directory.Storage.List(SegmentName.Directory)
                .Select(SegmentName.FirstBatch).OfType<long>().OrderDescending(),
        ];
        List<SegmentHeader> segments = [];
        List<long> lengths = [];
        StorageException gap = Missing(directory, "there is no segment, although this replica was a member");
        foreach (long batch in batches)
        {
            if (!TryRead(directory, batch, segments, out SegmentHeader header, out long length, ref gap))
                break;
            segments.Add(header);
            lengths.Add(length);
            gap = Missing(directory, $"the segment before {directory.Storage.Locate(header.Name)} is missing");
        }

        if (segments.Count == 0)
            throw gap;
        segments.Reverse();
        lengths.Reverse();
        return new SegmentChain(segments, lengths, gap);
    }

    /// <summary>
    /// Goes back from the segment of an entry, over whole segments of at most a size. Returns the first index there,
    /// or 0 if that is the whole chain.
    /// </summary>
    public long FirstIndexWithin(long bytes, long before)
    {
        int first = Segments.FindLastIndex(segment => segment.State.Last.Index < before);
        while (first > 0 && (bytes -= Lengths[first - 1]) >= 0)
            first--;
        return first <= 0 ? 0 : Segments[first].State.Last.Index + 1;
    }

    private static bool TryRead(
        DataDirectory directory, long batch, List<SegmentHeader> later, out SegmentHeader header, out long length,
        ref StorageException gap)
    {
        (header, length) = (default, 0);
        try
        {
            header = Read(directory, SegmentName.Of(batch), out length);
        }
        catch (StorageException error) when (error.Fault != StorageFault.Failed)
        {
            gap = error;
            return false;
        }

        return later.Count == 0 || header.Number == later[^1].Number - 1;
    }

    private static SegmentHeader Read(DataDirectory directory, string name, out long length)
    {
        string path = directory.Storage.Locate(name);
        byte[] block = new byte[SegmentHeader.Size];
        using IStorageFile? file = directory.Storage.Open(name);
        length = file?.Length ?? 0;
        int read = file?.Read(0, block) ?? 0;
        SegmentHeader header = SegmentHeader.Read(block.AsSpan(0, read), path);
        if (header.Identity != directory.Identity)
        {
            throw new StorageException(StorageFault.Foreign,
                $"{path} belongs to {header.Identity}, but the directory belongs to {directory.Identity}.");
        }

        return header.Name == name
            ? header
            : throw new StorageException(StorageFault.Damaged, $"{path} is damaged: its name should be {header.Name}.");
    }

    private static StorageException Missing(DataDirectory directory, string what) =>
        new(StorageFault.Damaged, $"{directory.Storage.Locate(SegmentName.Directory)} lacks a part: {what}.");
}
