namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Recognizes a batch that was written whole and has changed in one bit since. After a power cut the mark may lag
/// behind. Then nothing else distinguishes such a last batch from an incomplete one.
/// <para>
/// An incomplete write leaves zeros: in whole sectors, or from some byte to the end. A flipped bit leaves a checksum
/// that differs in a way that names the bit. Greater damage names no bit, and still looks like an incomplete write.
/// </para>
/// </summary>
internal static class FlippedBit
{
    private const int SectorBytes = 512;

    /// <summary>Whether the invalid batch at an offset is complete, and would be valid with one other bit.</summary>
    /// <remarks>Bits are flipped in place and restored, so no other thread may read the segment meanwhile.</remarks>
    public static bool IsIn(Span<byte> segment, int offset, ulong nonce)
    {
        if (segment.Length - offset < Batch.HeaderBytes)
            return false;
        return IsInHeader(segment, offset, nonce)
            || (Batch.HasFrame(segment[offset..], nonce, out int length)
                && IsInRecords(segment.Slice(offset, length), offset, nonce));
    }

    // The checksum covers neither itself nor the fields before it. So each of their bits is tried.
    private static bool IsInHeader(Span<byte> segment, int offset, ulong nonce)
    {
        for (int bit = 0; bit < 8 * Batch.CheckedFrom; bit++)
        {
            (int at, byte mask) = (offset + (bit / 8), (byte)(1 << (bit % 8)));
            segment[at] ^= mask;
            bool isValid = Batch.IsValid(segment, offset, nonce, out _);
            segment[at] ^= mask;
            if (isValid)
                return true;
        }

        return false;
    }

    private static bool IsInRecords(ReadOnlySpan<byte> batch, int offset, ulong nonce)
    {
        // The checksum of an incomplete batch of 1 MiB names a bit by chance in one of 500 cases. This leaves that
        // chance only to a write that ends inside its last sector, which a disk does not do.
        if (HasBlankSector(batch, offset))
            return false;
        uint syndrome = Batch.SyndromeOf(batch, nonce, offset);
        int flipped = Checksum.FindFlippedByte(syndrome, batch.Length - Batch.CheckedFrom);

        // If only zeros follow, the write may have ended before a last byte with a single bit.
        return flipped >= 0 && batch[(Batch.CheckedFrom + flipped)..].ContainsAnyExcept((byte)0);
    }

    private static bool HasBlankSector(ReadOnlySpan<byte> batch, int offset)
    {
        for (int at = -offset & (SectorBytes - 1); at < batch.Length; at += SectorBytes)
        {
            if (!batch.Slice(at, Math.Min(SectorBytes, batch.Length - at)).ContainsAnyExcept((byte)0))
                return true;
        }

        return false;
    }
}
