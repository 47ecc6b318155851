using System.Runtime.InteropServices;

namespace Coordination.Tree.Znodes;

/// <summary>The fields that every znode has. They are the first bytes of its record.</summary>
/// <param name="pathHash">The hash of the path.</param>
/// <param name="parentSlot">The slot of the parent; 0 for the root too.</param>
/// <param name="aclId">The number of the ACL.</param>
/// <param name="zxid">The zxid of the change that creates the znode.</param>
/// <param name="timeMs">The time of that change in milliseconds since the Unix epoch.</param>
[StructLayout(LayoutKind.Sequential, Pack = Alignment, Size = Bytes)]
internal struct ZnodeHeader(ulong pathHash, int parentSlot, int aclId, long zxid, long timeMs)
{
    public const int Bytes = 64;

    /// <summary>A header begins at a multiple of this number of bytes.</summary>
    public const int Alignment = 4;

    /// <summary>The <see cref="StoredDataLength"/> of null, which is different from data of length 0.</summary>
    public const int NoData = ~0;

    public ulong PathHash = pathHash;
    public long Czxid = zxid;
    public long Mzxid = zxid;
    public long CtimeMs = timeMs;
    public long MtimeMs = timeMs;
    public int Version;
    public int AclId = aclId;
    public int Slot;
    public int ParentSlot = parentSlot;
    public int StoredDataLength;

    /// <summary>The length of an ASCII name in bytes, or the complement of that of a UTF-16 name.</summary>
    public int StoredNameLength;

    public readonly bool HasNoData => StoredDataLength == NoData;

    public readonly bool HasAsciiName => StoredNameLength >= 0;

    public readonly int NameLength => HasAsciiName ? StoredNameLength : ~StoredNameLength / sizeof(char);

    public readonly int NameBytes => ComplementIfNegative(StoredNameLength);

    public readonly int DataBytes => ComplementIfNegative(StoredDataLength);

    /// <summary>The beginning of the data within the record.</summary>
    public readonly int DataOffset => Bytes + NameBytes;

    public readonly int RecordBytes => DataOffset + DataBytes;

    private static int ComplementIfNegative(int number) => number ^ (number >> 31);
}
