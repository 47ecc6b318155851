using System.Buffers.Binary;
using Coordination.Internal;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The data of one flush. It is valid as a whole or not at all: <c>magic u32 | length u32 | crc32c u32 | count u16 |
/// version u8 | flags u8 | number u64 | records | zeros to 8</c>. The length is that of the whole batch. The checksum
/// covers everything after it.
/// </summary>
internal static class Batch
{
    public const int HeaderBytes = 24;
    public const int MostRecords = ushort.MaxValue;
    public const byte Version = 1;

    /// <summary>The size of the batch that ends a segment, in bytes. Every segment keeps room for it.</summary>
    public const int EndBytes = 32;

    /// <summary>The offset of the first byte that the checksum covers.</summary>
    public const int CheckedFrom = 12;

    private const uint Magic = 0x48435442; // "BTCH"
    private const int ChecksumAt = 8;

    /// <summary>Rounds a length up to 8 bytes, because every batch begins at a multiple of 8.</summary>
    public static int Align(int length) => (length + 7) & ~7;

    /// <summary>Writes the header of a batch. Its records and its padding must be in place.</summary>
    public static void WriteHeader(Span<byte> batch, int count, long number)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(batch[4..], (uint)batch.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(batch[12..], (ushort)count);
        batch[14] = Version;
        batch[15] = 0;
        BinaryPrimitives.WriteInt64LittleEndian(batch[16..], number);
    }

    /// <summary>
    /// Writes the magic and the checksum, which bind the batch to its segment and its offset. This is the last step
    /// before the batch is written.
    /// </summary>
    public static void Seal(Span<byte> batch, ulong nonce, long offset)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(batch, MagicOf(nonce));
        BinaryPrimitives.WriteUInt32LittleEndian(
            batch[ChecksumAt..], Checksum.At(nonce, offset, batch[CheckedFrom..]));
    }

    /// <summary>Whether a complete batch begins at an offset, and its length.</summary>
    public static bool IsValid(ReadOnlySpan<byte> segment, int offset, ulong nonce, out int length) =>
        BeginsValid(segment[offset..], offset, nonce, out length);

    /// <summary>The same for a caller that has only the bytes from that offset on.</summary>
    public static bool BeginsValid(ReadOnlySpan<byte> rest, int offset, ulong nonce, out int length) =>
        HasFrame(rest, nonce, out length)
        && (SyndromeOf(rest[..length], nonce, offset) == 0 || PlantedBugs.IsOn(PlantedStorageBugs.TakesTornBatches));

    /// <summary>Whether the rest of a segment begins with the magic and a possible length.</summary>
    public static bool HasFrame(ReadOnlySpan<byte> rest, ulong nonce, out int length)
    {
        length = 0;
        if (rest.Length < HeaderBytes || BinaryPrimitives.ReadUInt32LittleEndian(rest) != MagicOf(nonce))
            return false;
        uint claimed = BinaryPrimitives.ReadUInt32LittleEndian(rest[4..]);
        if (claimed < HeaderBytes || claimed > rest.Length || claimed % 8 != 0)
            return false;

        length = (int)claimed;
        return true;
    }

    /// <summary>The bits in which the checksum of a batch differs from that in its header; 0 if none.</summary>
    public static uint SyndromeOf(ReadOnlySpan<byte> batch, ulong nonce, long offset) =>
        BinaryPrimitives.ReadUInt32LittleEndian(batch[ChecksumAt..]) ^ Checksum.At(nonce, offset, batch[CheckedFrom..]);

    /// <summary>The length of a batch that is known to be valid.</summary>
    public static int LengthOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadInt32LittleEndian(batch[4..]);

    public static int CountOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadUInt16LittleEndian(batch[12..]);

    /// <summary>
    /// The version and the flags together. There are no flags yet, so a flag also means a new format.
    /// </summary>
    public static int FormatOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadUInt16LittleEndian(batch[14..]);

    public static long NumberOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadInt64LittleEndian(batch[16..]);

    /// <summary>Whether this is the last batch of its segment.</summary>
    public static bool IsEnd(ReadOnlySpan<byte> batch) =>
        batch.Length > HeaderBytes && batch[HeaderBytes] == (byte)RecordType.End;

    /// <summary>
    /// The next offset at which a batch may begin, found by its magic; -1 if there is none. The magic depends on the
    /// nonce, which no client knows. So clients cannot slow the search down with data that looks like batches.
    /// </summary>
    public static int Find(ReadOnlySpan<byte> segment, int offset, ulong nonce)
    {
        Span<byte> magic = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32LittleEndian(magic, MagicOf(nonce));
        while (offset < segment.Length)
        {
            int distance = segment[offset..].IndexOf(magic);
            if (distance < 0)
                return -1;
            offset += distance;
            if (offset % 8 == 0)
                return offset;
            offset++;
        }

        return -1;
    }

    private static uint MagicOf(ulong nonce) => Magic ^ (uint)nonce;
}
