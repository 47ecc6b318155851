namespace Coordination.Transports.Raft.Storage;

/// <summary>Finds the valid batches at the beginning of a segment. The segment may come in pieces.</summary>
/// <param name="header">The header of the segment.</param>
internal sealed class ValidBatches(SegmentHeader header)
{
    /// <summary>The offset after the valid batches so far.</summary>
    public int End { get; private set; } = SegmentHeader.Size;

    public long LastBatch { get; private set; } = header.LastBatch;

    /// <summary>Whether the last batch says that the log continues in the next segment.</summary>
    public bool IsEnded { get; private set; }

    /// <summary>Takes the next batches that are complete and valid, and returns their size in bytes.</summary>
    /// <param name="rest">Bytes of the segment from <see cref="End"/> on.</param>
    public int Take(ReadOnlySpan<byte> rest)
    {
        int before = End;
        while (!IsEnded && Batch.BeginsValid(rest, End, header.Nonce, out int length)
            && Batch.NumberOf(rest) == LastBatch + 1)
        {
            IsEnded = Batch.IsEnd(rest[..length]);
            End += length;
            LastBatch++;
            rest = rest[length..];
        }

        return End - before;
    }
}
