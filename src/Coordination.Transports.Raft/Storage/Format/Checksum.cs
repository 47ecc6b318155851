using System.Numerics;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Storage;

/// <summary>CRC32C, computed by the processor's instruction.</summary>
internal static class Checksum
{
    private const uint Polynomial = 0x82F63B78; // Castagnoli's, with its bits reversed (RFC 3720 §12.1).

    public static uint Of(ReadOnlySpan<byte> bytes) => SnapshotFormat.Crc32C(bytes);

    /// <summary>
    /// The checksum of bytes at one offset of one segment. The bytes are not valid at any other place.
    /// </summary>
    public static uint At(ulong nonce, long offset, ReadOnlySpan<byte> bytes)
    {
        uint seed = BitOperations.Crc32C(BitOperations.Crc32C(uint.MaxValue, nonce), (ulong)offset);
        return SnapshotFormat.Crc32C(bytes, seed);
    }

    /// <summary>
    /// Finds the byte in which one flipped bit changes a checksum in a given way; -1 if there is none. A CRC is linear,
    /// so the change depends only on the bit's distance from the end.
    /// </summary>
    /// <param name="syndrome">The bits in which the checksum has changed.</param>
    /// <param name="length">The number of checked bytes.</param>
    public static int FindFlippedByte(uint syndrome, int length)
    {
        uint change = 1;
        for (long bit = (8L * length) - 1; bit >= 0; bit--)
        {
            change = (change >> 1) ^ ((change & 1) * Polynomial);
            if (change == syndrome)
                return (int)(bit / 8);
        }

        return -1;
    }
}
