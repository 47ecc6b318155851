using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using Coordination.Raft;
using Coordination.Raft.Members;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The header of a snapshot file, which precedes the tree; little-endian:
/// <code>magic u64 | version u32 | crc32c u32 of the rest | length u32 | index i64 | term i64 | cluster 16 |
/// link | members</code>
/// The length is that of the last three. Only version 3 has a <see cref="BaseLink"/>. Version 1 has no cluster.
/// Every later format keeps the first 20 bytes and the extent of the checksum, and adds its version minus 1 to the
/// checksum. So a damaged version is not taken for a later format.
/// </summary>
/// <param name="Position">The last entry that the tree contains.</param>
/// <param name="Members">The members at this entry.</param>
internal sealed record SnapshotHeader(LogPosition Position, Membership Members)
{
    private const ulong Magic = 0x50414e53_524f4f43; // "COORSNAP"
    private const uint FirstVersion = 1;
    private const uint ClusterVersion = 2;
    private const uint LinkVersion = 3;
    private const uint Version = LinkVersion;
    private const int ClusterBytes = 16;
    private const int ChecksumAt = 12;
    private const int CheckedAt = 16;
    private const int RestAt = 36;
    private const int MostBytes = 1 << 20;

    /// <summary>The cluster that has written the snapshot; empty for version 1.</summary>
    public Guid Cluster { get; init; }

    /// <summary>The file with the rest of the snapshot; null if this one has all of it.</summary>
    public BaseLink? Link { get; init; }

    public byte[] ToBytes()
    {
        uint version = Link is not null ? LinkVersion : Cluster != default ? ClusterVersion : FirstVersion;
        byte[] cluster = version == FirstVersion ? [] : Cluster.ToByteArray();
        byte[] rest = [.. cluster, .. Link?.ToBytes() ?? [], .. MembershipCodec.Encode(Members)];
        byte[] bytes = new byte[RestAt + rest.Length];
        Span<byte> span = bytes;
        BinaryPrimitives.WriteUInt64LittleEndian(span, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(span[8..], version);
        BinaryPrimitives.WriteInt32LittleEndian(span[CheckedAt..], rest.Length);
        BinaryPrimitives.WriteInt64LittleEndian(span[20..], Position.Index);
        BinaryPrimitives.WriteInt64LittleEndian(span[28..], Position.Term);
        rest.CopyTo(span[RestAt..]);
        BinaryPrimitives.WriteUInt32LittleEndian(span[ChecksumAt..], ChecksumOf(span, version));
        return bytes;
    }

    /// <summary>Returns the header of a stored file; null if it is missing, damaged, unreadable or too new.</summary>
    /// <exception cref="StorageException">The process has no free file handle.</exception>
    public static SnapshotHeader? Find(IStorage storage, string name)
    {
        try
        {
            using IStorageFile? file = storage.Open(name);
            return file is not null && TryRead(file, out SnapshotHeader? header, out _) ? header : null;
        }
        catch (StorageException error) when (!error.LacksHandles)
        {
            return null;
        }
    }

    /// <summary>Reads the header of a file. Returns false if it is missing or damaged.</summary>
    /// <param name="file">The file.</param>
    /// <param name="header">The header.</param>
    /// <param name="length">The length of the header, in bytes.</param>
    /// <exception cref="StorageException">A later version wrote the snapshot.</exception>
    public static bool TryRead(IReadableFile file, [NotNullWhen(true)] out SnapshotHeader? header, out int length)
    {
        header = null;
        length = 0;
        byte[] front = new byte[RestAt];
        if (file.Read(0, front) < front.Length || BinaryPrimitives.ReadUInt64LittleEndian(front) != Magic)
            return false;
        int rest = BinaryPrimitives.ReadInt32LittleEndian(front.AsSpan(CheckedAt));
        if (rest is < 0 or > MostBytes)
            return false;
        uint version = BinaryPrimitives.ReadUInt32LittleEndian(front.AsSpan(8));
        byte[] whole = new byte[RestAt + rest];
        if (file.Read(0, whole) < whole.Length
            || ChecksumOf(whole, version) != BinaryPrimitives.ReadUInt32LittleEndian(whole.AsSpan(ChecksumAt)))
            return false;
        if (version > Version)
        {
            throw new StorageException(
                StorageFault.TooNew, $"A snapshot has format {version}, and this version reads up to {Version}.");
        }

        int cluster = version == FirstVersion ? 0 : ClusterBytes;
        int link = version == LinkVersion ? BaseLink.Size : 0;
        if (rest < cluster + link)
            return false;

        // The checksum is right, so this is no damage.
        if (!MembershipCodec.TryDecode(whole.AsSpan(RestAt + cluster + link), out Membership? membership))
            throw new StorageException(StorageFault.TooNew, "A snapshot has members in an unknown format.");
        length = whole.Length;
        var position = new LogPosition(
            BinaryPrimitives.ReadInt64LittleEndian(whole.AsSpan(20)),
            BinaryPrimitives.ReadInt64LittleEndian(whole.AsSpan(28)));
        header = new SnapshotHeader(position, membership)
        {
            Cluster = cluster == 0 ? default : new Guid(whole.AsSpan(RestAt, cluster)),
            Link = link == 0 ? null : BaseLink.Read(whole.AsSpan(RestAt + cluster)),
        };
        return true;
    }

    private static uint ChecksumOf(ReadOnlySpan<byte> header, uint version) =>
        unchecked(Checksum.Of(header[CheckedAt..]) + version - 1);
}
