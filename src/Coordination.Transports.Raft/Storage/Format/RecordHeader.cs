using System.Runtime.CompilerServices;

namespace Coordination.Transports.Raft.Storage;

/// <summary>The header of every record: <c>type u8 | version u8 | length u24</c>.</summary>
internal readonly record struct RecordHeader(RecordType Type, byte Version, int BodyBytes)
{
    public const int Size = 5;
    public const byte CurrentVersion = 1;
    public const int MostBodyBytes = (1 << 24) - 1;

    /// <summary>Index i64, term i64, kind u8; the payload follows.</summary>
    public const int EntryBytes = 17;

    /// <summary>Term i64, vote u8, commit i64.</summary>
    public const int HardStateBytes = 17;

    /// <summary>Index i64.</summary>
    public const int TruncateBytes = 8;

    /// <summary>Index i64, term i64.</summary>
    public const int SnapshotBytes = 16;

    public static int LeastBodyBytes(RecordType type) => type switch
    {
        RecordType.Entry => EntryBytes,
        RecordType.HardState => HardStateBytes,
        RecordType.Truncate => TruncateBytes,
        RecordType.SnapshotAt or RecordType.InstalledAt => SnapshotBytes,
        _ => 0,
    };

    public void Write(Span<byte> record)
    {
        record[0] = (byte)Type;
        record[1] = Version;
        record[2] = (byte)BodyBytes;
        record[3] = (byte)(BodyBytes >> 8);
        record[4] = (byte)(BodyBytes >> 16);
    }

    /// <summary>Returns false if the record is longer than the rest of its batch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool TryRead(ReadOnlySpan<byte> rest, out RecordHeader header)
    {
        header = default;
        if (rest.Length < Size)
            return false;
        header = new RecordHeader((RecordType)rest[0], rest[1], rest[2] | (rest[3] << 8) | (rest[4] << 16));
        return header.BodyBytes <= rest.Length - Size;
    }
}
