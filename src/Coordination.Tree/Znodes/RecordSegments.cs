using System.Numerics;
using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>The arrays that short records share, if their znodes are new or seldom set.</summary>
/// <remarks>
/// <para>Most znodes outlive several garbage collections. As objects of their own, each would be traced and moved
/// twice, which stops a server for 25 ms at a time while it creates znodes. The collector does not look into an array
/// of bytes, and does not move a large one.</para>
/// <para>Records are appended to the open segment. Those in an image never change, so it needs no copy. A record is
/// dead when it has left its slot. If a quarter of all bytes is dead, the segment with the largest dead part is emptied
/// step by step: its live records are appended again. So the segments have about 4/3 of the size of the live records at
/// most (Rosenblum and Ousterhout's log-structured file system cleans its segments in this way).</para>
/// </remarks>
/// <param name="slots">The znodes. A record is live if its slot refers to it.</param>
/// <param name="addresses">The addresses, which need the array of each segment.</param>
/// <param name="references">All that has to follow a record when it moves.</param>
/// <param name="captured">Counts the old places of records that move.</param>
internal sealed class RecordSegments(
    ZnodeSlots slots, ZnodeAddresses addresses, ZnodeReferences references, CapturedRecords captured)
{
    /// <summary>A longer record has an array of its own, so that a read need not copy its data.</summary>
    public const int LongestRecord = 512;

    /// <summary>
    /// The number of writes that a record must have outlived for its successor to go into a segment too. The record of
    /// a znode that is set more often dies before a garbage collection sees it, and costs less as an object.
    /// Only such a znode is worth a place in <see cref="DigestSum"/>.
    /// </summary>
    public const int LongLifeZxids = 16_384;

    /// <summary>Only one in this many sets can move a record out. So two sets in a row seldom do.</summary>
    public const int SetsPerLeaving = 64;

    public const int SmallestSegment = 4 << 10;
    public const int LargestSegment = 4 << 20;

    /// <summary>The size of the memory that is announced at once. Getting its pages takes about 0.1 ms.</summary>
    public const int AnnouncedAtOnce = 256 << 10;

    /// <summary>
    /// The bytes that are examined for each byte that dies. At least a quarter of them is dead, so emptying is twice as
    /// fast as dying, and a command pays in proportion to what it deletes.
    /// </summary>
    private const int Pace = 8;

    // By their numbers, with gaps. No segment has the number 0.
    private Segment?[] _segments = [null];
    private Segment? _open;

    // The totals of all segments but the open one.
    private long _closedBytes;
    private long _closedDeadBytes;

    private Segment? _emptying;
    private int _nextToExamine;
    private long _diedBytes; // Since the last call of Compact.

    // The array of an emptied segment that no image has. With it a queue allocates nothing, however long it runs.
    private byte[]? _spare;

    /// <summary>The size of all arrays in bytes.</summary>
    public long AllocatedBytes => _closedBytes + (_open?.Bytes.Length ?? 0) + (_spare?.Length ?? 0);

    /// <summary>Called with the new memory of a large tree, just before its first use. It changes no content.</summary>
    public Action<Span<byte>>? Announce { get; set; }

    /// <summary>Whether the set with this zxid should move a record out of its segment, or back into one.</summary>
    /// <remarks>
    /// In segments, each hot record of a large tree lies in another page, and the processor remembers only about 2,000
    /// pages. Arrays of their own lie together, which makes sets of 1,000 hot znodes among a million a third faster.
    /// A record returns when it is set seldom, or in time all records would be objects.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool ShouldMove(Znode znode, long zxid)
    {
        ref readonly ZnodeHeader header = ref znode.Fields;
        bool isOften = zxid - header.Mzxid < LongLifeZxids;
        return znode.Segment == RecordPlace.NoSegment
            ? !isOften && header.RecordBytes <= LongestRecord
            : isOften && (header.Version + 1) % SetsPerLeaving == 0;
    }

    /// <summary>Returns the memory for a new record. Write it before the next call of <see cref="Compact"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public RecordPlace Reserve(int length)
    {
        if (length > LongestRecord)
            return RecordPlace.Own(length);

        int aligned = Aligned(length);
        Segment open = _open is { } known && known.UsedBytes + aligned <= known.AnnouncedBytes
            ? known
            : MakeRoom(aligned);
        RecordPlace place = open.PlaceAt(open.UsedBytes);
        open.UsedBytes += aligned;
        return place;
    }

    /// <summary>Counts a record that has left its slot.</summary>
    public void Release(Znode znode)
    {
        if (_segments[znode.Segment] is not { } segment)
            return;

        // A multi that fails puts its records back, and they may be counted again.
        long length = Math.Min(Aligned(znode.RecordBytes), segment.UsedBytes - segment.DeadBytes);
        segment.DeadBytes += length;
        _diedBytes += Aligned(znode.RecordBytes);
        if (segment != _open)
            _closedDeadBytes += length;
    }

    /// <summary>Does the work for the records that have died since the last call.</summary>
    public void Compact()
    {
        if (_diedBytes > 0)
            Examine(Pace * _diedBytes);
        _diedBytes = 0;
    }

    private void Examine(long budget)
    {
        while (budget > 0 && (_emptying ??= FindWasteful()) is { } segment)
        {
            var record = new Znode(segment.PlaceAt(_nextToExamine));
            MoveIfLive(record);
            int length = Aligned(record.RecordBytes);
            budget -= length;
            _nextToExamine += length;
            if (_nextToExamine == segment.UsedBytes)
                Drop(segment);
        }
    }

    private static int Aligned(int length) => (length + ZnodeHeader.Alignment - 1) & -ZnodeHeader.Alignment;

    private Segment? FindWasteful() => _closedDeadBytes * 4 <= _closedBytes
        ? null
        : _segments.OfType<Segment>().Where(segment => segment != _open)
            .MaxBy(static segment => segment.DeadBytes * LargestSegment / segment.Bytes.Length);

    private void MoveIfLive(Znode record)
    {
        Znode current = slots[record.Slot];
        if (current.IsNone || !current.HasRecordOf(record))
            return;
        captured.OnRemoved(current.Fields);
        references.Replace(record.Slot, current, current.CopyTo(Reserve(current.RecordBytes)));
    }

    private void Drop(Segment segment)
    {
        _segments[segment.Number] = null;
        addresses.SetSegment(segment.Number, null);
        _closedBytes -= segment.Bytes.Length;
        _closedDeadBytes -= segment.DeadBytes;
        (_emptying, _nextToExamine) = (null, 0);
        if (segment.Captures == slots.Captures)
            _spare = segment.Bytes;
    }

    private Segment MakeRoom(int length)
    {
        Segment open = _open is { } known && known.UsedBytes + length <= known.Bytes.Length ? known : Open();
        if (open.AnnouncedBytes < open.Bytes.Length)
        {
            Announce?.Invoke(open.Bytes.AsSpan(open.AnnouncedBytes, AnnouncedAtOnce));
            open.AnnouncedBytes += AnnouncedAtOnce;
        }

        return open;
    }

    private Segment Open()
    {
        _closedBytes += _open?.Bytes.Length ?? 0;
        _closedDeadBytes += _open?.DeadBytes ?? 0;

        // A segment has up to an eighth of the size of the live records, so a small tree stays small.
        long eighth = Math.Clamp((_closedBytes - _closedDeadBytes) / 8, SmallestSegment, LargestSegment);
        int length = 1 << BitOperations.Log2((ulong)eighth);
        byte[] bytes = _spare?.Length <= 2 * length ? _spare : GC.AllocateUninitializedArray<byte>(length);
        bool isWorthAnnouncing = bytes != _spare && length >= AnnouncedAtOnce;
        _spare = null;

        int number = Array.IndexOf(_segments, null, startIndex: 1);
        if (number < 0)
        {
            number = _segments.Length;
            Array.Resize(ref _segments, 2 * number);
        }

        addresses.SetSegment(number, bytes);
        return _open = _segments[number] = new Segment(number, bytes, slots.Captures)
        {
            AnnouncedBytes = isWorthAnnouncing ? 0 : bytes.Length,
        };
    }
}
