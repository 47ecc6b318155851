using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Coordination.Internal;

namespace Coordination.Tree.Znodes;

/// <summary>
/// The state of a znode. A change puts a new record into its slot, so a snapshot keeps the old ones. A record that
/// only the tree has may change in place: see <see cref="ZnodeStore.TryOverwrite"/> and <see cref="ZnodeExtension"/>.
/// </summary>
/// <remarks>
/// <para>This value refers to a record: a <see cref="ZnodeHeader"/>, the name and the data, one after the other. Nearly
/// all names are ASCII, with one byte for each character. Other names have two.</para>
/// <para>A record has an array of its own, or shares one with others (<see cref="RecordSegments"/>). A shared array may
/// be reused after any command. So only slots, images and the <see cref="PathCache"/> may keep this value.
/// Tables of children keep its <see cref="ZnodeAddress"/>.</para>
/// </remarks>
internal readonly struct Znode
{
    // The array with the record, or the extension that refers to it. With one reference a slot has 16 bytes, not 24.
    private readonly object? _holder;

    // The segment in the upper half, and the offset in the lower. With two fields the value stays in two registers.
    private readonly long _place;

    /// <summary>Writes a record.</summary>
    /// <param name="name">The name.</param>
    /// <param name="data">The data.</param>
    /// <param name="header">The header, without the lengths.</param>
    /// <param name="hasNoData">Whether the data is null.</param>
    /// <param name="segments">The arrays to write it to; null for one of its own.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Znode(
        ReadOnlySpan<char> name, ReadOnlySpan<byte> data, in ZnodeHeader header, bool hasNoData = false,
        RecordSegments? segments = null)
    {
        bool isAscii = Ascii.IsValid(name);
        int nameBytes = isAscii ? name.Length : name.Length * sizeof(char);
        int length = ZnodeHeader.Bytes + nameBytes + data.Length;
        this = new Znode(segments?.Reserve(length) ?? RecordPlace.Own(length));
        Header = header with
        {
            StoredNameLength = isAscii ? nameBytes : ~nameBytes,
            StoredDataLength = hasNoData ? ZnodeHeader.NoData : data.Length,
        };
        Span<byte> content = Bytes.AsSpan(Offset + ZnodeHeader.Bytes);
        if (isAscii)
            Ascii.FromUtf16(name, content, out _);
        else
            MemoryMarshal.AsBytes(name).CopyTo(content);
        data.CopyTo(content[nameBytes..]);
    }

    /// <summary>Refers to the record at a place, without an extension.</summary>
    public Znode(RecordPlace place) =>
        (_holder, _place) = (place.Bytes, ((long)place.Segment << 32) | (uint)place.Offset);

    private Znode(ZnodeExtension extension, long place) => (_holder, _place) = (extension, place);

    /// <summary>Whether this is the default value, which a free slot has. It has no record.</summary>
    public bool IsNone => _holder is null;

    /// <inheritdoc cref="RecordPlace.Segment" />
    public int Segment => (int)(_place >> 32);

    /// <inheritdoc cref="RecordPlace.Offset" />
    public int Offset => (int)_place;

    /// <summary>The rare fields; null if the znode never needed them.</summary>
    public ZnodeExtension? Extension => _holder as ZnodeExtension;

    /// <summary>The rare fields of any znode. Pass a changed copy to <see cref="With"/>.</summary>
    public ZnodeExtension Extended => Extension ?? new ZnodeExtension { Pzxid = Czxid };

    /// <summary>The fields that every znode has, for a caller that needs several of them.</summary>
    public ref readonly ZnodeHeader Fields => ref Header;

    public ulong PathHash => Header.PathHash;

    public long Czxid => Header.Czxid;

    public long Mzxid => Header.Mzxid;

    public long CtimeMs => Header.CtimeMs;

    public long MtimeMs => Header.MtimeMs;

    public int Version => Header.Version;

    public int AclId => Header.AclId;

    public int Slot => Header.Slot;

    public int ParentSlot => Header.ParentSlot;

    public ZnodeKind Kind => Extension?.Kind ?? ZnodeKind.Persistent;

    public ChildTable? Children => Extension?.Children;

    public int NumChildren => Children?.Count ?? 0;

    public int Creates => Extension?.Creates ?? 0;

    public int Aversion => Extension?.Aversion ?? 0;

    public long Pzxid => Extension?.Pzxid ?? Czxid;

    public long Owner => Extension?.Owner ?? 0;

    public Stat Stat => Extension is { } extension ? ZnodeStats.Of(Header, extension) : ZnodeStats.Of(Header);

    /// <summary>Whether the data is null, which is different from data of length 0.</summary>
    public bool HasNoData => Header.HasNoData;

    public int DataLength => Header.DataBytes;

    /// <summary>The data, valid until the next command.</summary>
    public ReadOnlySpan<byte> DataSpan
    {
        get
        {
            ref ZnodeHeader header = ref Header;
            return new(Bytes, Offset + header.DataOffset, header.DataBytes);
        }
    }

    /// <summary>The data or the mark for null, valid until the next command.</summary>
    public ReadOnlyMemory<byte> LentData
    {
        get
        {
            ref ZnodeHeader header = ref Header;
            return header.HasNoData ? NoData.Value : new(Bytes, Offset + header.DataOffset, header.DataBytes);
        }
    }

    /// <summary>Whether <see cref="ShareData"/> has given the data away, so that it must never change.</summary>
    public bool IsShared => Segment == RecordPlace.NoSegment && Bytes[^1] != 0;

    public bool HasAsciiName => Header.HasAsciiName;

    /// <summary>The name as it is stored: in ASCII or in UTF-16.</summary>
    public ReadOnlySpan<byte> Name => new(Bytes, Offset + ZnodeHeader.Bytes, Header.NameBytes);

    public int NameLength => Header.NameLength;

    public string NameText =>
        HasAsciiName ? Encoding.Latin1.GetString(Name) : new string(MemoryMarshal.Cast<byte, char>(Name));

    /// <summary>The size of the name and the data in bytes.</summary>
    public int ContentBytes => RecordBytes - ZnodeHeader.Bytes;

    /// <summary>The size of the record in bytes.</summary>
    public int RecordBytes => Header.RecordBytes;

    // The cast is safe: the constructors allow only the two types. A checked cast to an array is a call.
    private byte[] Bytes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _holder is ZnodeExtension extension ? extension.Bytes : Unsafe.As<byte[]>(_holder)!; // Not null: used.
    }

    private ref ZnodeHeader Header
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ref Unsafe.As<byte, ZnodeHeader>(ref Bytes[Offset]);
    }

    /// <summary>
    /// Reads the first three cache lines of the record, for <see cref="LookAhead"/>. The result has no meaning.
    /// </summary>
    public int Touch()
    {
        byte[] bytes = Bytes;
        int last = bytes.Length - 1;
        return bytes[Offset] + bytes[Math.Min(Offset + 64, last)] + bytes[Math.Min(Offset + 128, last)];
    }

    /// <summary>Fetches the same lines as <see cref="Touch"/>, but does not wait for them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void FetchAhead()
    {
        ref ZnodeHeader header = ref Header;
        Prefetch.Line(ref header, linesAfter: 0);
        Prefetch.Line(ref header, linesAfter: 1);
        Prefetch.Line(ref header, linesAfter: 2);
    }

    /// <summary>Whether both refer to the same record. Their extensions may differ.</summary>
    public bool HasRecordOf(Znode other) => Offset == other.Offset && Bytes == other.Bytes;

    /// <summary>Whether both refer to the same record and extension, or to none. It reads neither.</summary>
    public bool IsExactly(Znode other) => _place == other._place && _holder == other._holder;

    /// <summary>
    /// Returns the data or the mark for null, which the caller may keep. Data in a segment is copied: the segment may
    /// be reused, and 100 bytes would keep megabytes alive.
    /// </summary>
    public ReadOnlyMemory<byte> ShareData()
    {
        if (Segment != RecordPlace.NoSegment)
            return HasNoData ? NoData.Value : DataSpan.ToArray();
        Bytes[^1] = 1;
        return LentData;
    }

    /// <summary>Replaces the data in place by data of the same length. Nobody else may have the record.</summary>
    public void Overwrite(ReadOnlySpan<byte> data, int version, long mzxid, long mtimeMs)
    {
        ref ZnodeHeader header = ref Header;
        data.CopyTo(Bytes.AsSpan(Offset + header.DataOffset, header.DataBytes));
        (header.Version, header.Mzxid, header.MtimeMs) = (version, mzxid, mtimeMs);
    }

    /// <summary>Completes a new record when it gets its slot.</summary>
    public void AssignSlot(int slot) => Header.Slot = slot;

    /// <summary>Completes a record from a snapshot, before it gets its slot.</summary>
    public void AssignAcl(int aclId) => Header.AclId = aclId;

    /// <summary>Returns the znode with other rare fields. No other znode may have that extension.</summary>
    public Znode With(ZnodeExtension extension)
    {
        extension.Bytes = Bytes;
        return new Znode(extension, _place);
    }

    /// <summary>Returns the znode after a change of its data. This is the only copy of what a client sent.</summary>
    /// <param name="data">The data.</param>
    /// <param name="hasNoData">Whether the data is null.</param>
    /// <param name="version">The new version.</param>
    /// <param name="mzxid">The zxid of the change.</param>
    /// <param name="mtimeMs">The time of the change in milliseconds since the Unix epoch.</param>
    /// <param name="segments">The arrays to write the record to; null for one of its own.</param>
    public Znode WithData(
        ReadOnlySpan<byte> data, bool hasNoData, int version, long mzxid, long mtimeMs, RecordSegments? segments = null)
    {
        int kept = Header.DataOffset;
        RecordPlace place = segments?.Reserve(kept + data.Length) ?? RecordPlace.Own(kept + data.Length);
        Span<byte> record = place.Bytes.AsSpan(place.Offset);
        Bytes.AsSpan(Offset, kept).CopyTo(record);
        data.CopyTo(record[kept..]);
        ref ZnodeHeader header = ref new Znode(place).Header;
        header.StoredDataLength = hasNoData ? ZnodeHeader.NoData : data.Length;
        (header.Version, header.Mzxid, header.MtimeMs) = (version, mzxid, mtimeMs);
        return At(place);
    }

    /// <summary>
    /// Returns the znode with other data and the same stat, for the usage of quotas (<c>DataTree.updateQuotaStat</c>).
    /// </summary>
    public Znode WithDataOnly(ReadOnlySpan<byte> data) => WithData(data, hasNoData: false, Version, Mzxid, MtimeMs);

    /// <summary>Returns the znode after a change of its ACL.</summary>
    public Znode WithAcl(int aclId, int aversion)
    {
        if (aclId == AclId) // A copy would not count in CapturedRecords, although an image keeps the original.
            return With(Extended with { Aversion = aversion });
        Znode copy = CopyTo(RecordPlace.Own(RecordBytes));
        copy.Header.AclId = aclId;
        return copy.With(copy.Extended with { Aversion = aversion });
    }

    /// <summary>Returns the same state at another place.</summary>
    public Znode CopyTo(RecordPlace place)
    {
        Bytes.AsSpan(Offset, RecordBytes).CopyTo(place.Bytes.AsSpan(place.Offset));
        return At(place);
    }

    public bool IsNamed(ReadOnlySpan<char> name)
    {
        ref ZnodeHeader header = ref Header;
        var own = new ReadOnlySpan<byte>(Bytes, Offset + ZnodeHeader.Bytes, header.NameBytes);
        return header.HasAsciiName ? Ascii.Equals(own, name) : MemoryMarshal.AsBytes(name).SequenceEqual(own);
    }

    /// <summary>Whether its name comes before another one, by ordinal.</summary>
    public bool IsBefore(ReadOnlySpan<char> name)
    {
        ReadOnlySpan<byte> own = Name;
        if (!HasAsciiName)
            return MemoryMarshal.Cast<byte, char>(own).SequenceCompareTo(name) < 0;
        for (int i = 0; i < own.Length && i < name.Length; i++)
        {
            if (own[i] != name[i])
                return own[i] < name[i];
        }

        return own.Length < name.Length;
    }

    /// <summary>Whether both znodes have the same name.</summary>
    public bool IsNamedAs(Znode other) => HasAsciiName == other.HasAsciiName && Name.SequenceEqual(other.Name);

    public void CopyNameTo(Span<char> destination)
    {
        if (HasAsciiName)
            Ascii.ToUtf16(Name, destination, out _);
        else
            Name.CopyTo(MemoryMarshal.AsBytes(destination));
    }

    /// <summary>Compares the names by ordinal. Snapshots have siblings in this order.</summary>
    public static int CompareNames(Znode left, Znode right) => left.HasAsciiName && right.HasAsciiName
        ? left.Name.SequenceCompareTo(right.Name)
        : string.CompareOrdinal(left.NameText, right.NameText);

    private Znode At(RecordPlace place) =>
        Extension is { } extension ? new Znode(place).With(extension with { }) : new Znode(place);
}
