using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// The format of snapshots: a sequence of records, cut into chunks of at most one mebibyte. A record can continue in
/// the next chunk. Equal trees have equal whole snapshots, byte for byte.
/// </summary>
/// <remarks>
/// <para>A chunk is the length of its payload, the CRC32C of its payload, four bytes each, and the payload.</para>
/// <para>The records are one header, the sessions in the order of their ids, the znodes, and one footer. Parents come
/// before their children, and siblings are sorted by name.</para>
/// <para>Numbers are little-endian, or have a variable length with seven bits in each byte. An ACL is written at its
/// first use, and later only its number.</para>
/// <para>A snapshot can also be <see cref="TreeChanges"/>, followed by the snapshot of the tree before them. Their
/// records are one header, all sessions, the removed paths with children first, and the new or changed znodes with
/// parents first. Each of these znodes has its path in place of its depth and name.</para>
/// </remarks>
internal static class SnapshotFormat
{
    public const ulong Magic = 0x45455254_524f4f43; // "COORTREE"
    public const int Version = 2;

    /// <summary>The version of a snapshot that begins with changes.</summary>
    public const int ChangesVersion = 3;

    /// <summary>The oldest version that can be read. It has no limits for kept answers.</summary>
    public const int OldestVersion = 1;

    public const ulong EndMagic = 0x454e4f44_45455254; // "TREEDONE"

    public const int ChunkBytes = 1024 * 1024;
    public const int ChunkHeaderBytes = 8;
    public const int PayloadBytes = ChunkBytes - ChunkHeaderBytes;

    // A snapshot above one of these limits is refused before memory is allocated. They are larger than all limits that
    // an ensemble can be configured for.
    public const int MostDepth = 512 * 1024;
    public const int MostTextBytes = 32 * 1024 * 1024;
    public const int MostDataBytes = 256 * 1024 * 1024;
    public const int MostAclEntries = 1024 * 1024;
    public const int MostKeptAnswers = 1024 * 1024;
    public const long MostKeptAnswerBytes = 1 << 30;
    public const int MostOperations = 1024 * 1024;

    public const byte SessionRecord = 1;
    public const byte ZnodeRecord = 2;
    public const byte FooterRecord = 3;
    public const byte RemovalRecord = 4;
    public const byte ChangeRecord = 5;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static uint Crc32C(ReadOnlySpan<byte> bytes, uint crc = uint.MaxValue)
    {
        if (bytes.Length >= Crc32CLanes.StepBytes)
        {
            int taken = Crc32CLanes.BytesOf(bytes.Length);
            crc = Crc32CLanes.Add(crc, bytes[..taken]);
            bytes = bytes[taken..];
        }

        while (bytes.Length >= sizeof(ulong))
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
            bytes = bytes[sizeof(ulong)..];
        }

        foreach (byte b in bytes)
            crc = BitOperations.Crc32C(crc, b);
        return ~crc;
    }
}
