namespace Coordination.Transports.Raft.Storage;

/// <summary>Reads and checks ended segments piece by piece. It has one piece in memory.</summary>
/// <remarks>
/// The processor's caches then hold a piece until it is used. A bare loop reads and checks 1 GiB in 0.17 s this way,
/// and in 0.41 s by whole segments.
/// </remarks>
internal sealed class SegmentPieces(IStorage storage)
{
    // A piece has 1 MiB in a segment of the usual size. It grows if a batch is longer.
    private const int PiecesPerSegment = 16;

    private byte[] _piece = [];

    /// <summary>Gets valid batches, and returns whether to go on. Their bytes are valid until it returns.</summary>
    /// <param name="batches">One or more whole batches.</param>
    /// <param name="offset">Their offset in the segment.</param>
    public delegate bool Taker(ArraySegment<byte> batches, int offset);

    /// <summary>
    /// Reads a segment. Returns true if all its batches were valid and taken, and the next segment continues them. A
    /// <see cref="SegmentScan"/> tells what is wrong with a segment.
    /// </summary>
    /// <param name="header">The header of the segment.</param>
    /// <param name="next">The header of the next segment.</param>
    /// <param name="take">Gets the pieces; null to check only.</param>
    public bool TryRead(SegmentHeader header, SegmentHeader next, Taker? take = null)
    {
        using IStorageFile? file = storage.Open(header.Name);
        if (file is null)
            return false;

        var batches = new ValidBatches(header);
        long end = Math.Min(file.Length, Array.MaxLength);
        for (long wanted = Math.Max(Batch.HeaderBytes, end / PiecesPerSegment); !batches.IsEnded;)
        {
            int offset = batches.End;
            int length = batches.Take(Read(file, offset, (int)Math.Clamp(end - offset, 0, wanted)));
            if (length == 0 && offset + wanted < end)
                wanted *= 2; // The batch may be longer.
            else if (length == 0 || take?.Invoke(new ArraySegment<byte>(_piece, 0, length), offset) == false)
                return false;
        }

        return batches.LastBatch == next.LastBatch;
    }

    private ReadOnlySpan<byte> Read(IStorageFile file, int offset, int length)
    {
        if (_piece.Length < length)
            _piece = new byte[length];
        return _piece.AsSpan(0, file.Read(offset, _piece.AsSpan(0, length)));
    }
}
