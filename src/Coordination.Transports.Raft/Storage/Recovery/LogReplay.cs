using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Computes the state of a log and its entries from the records. The payloads stay in the arrays into which the
/// segments were read.
/// </summary>
/// <remarks>
/// A process may read hundreds of thousands of records, all at its start. So the methods that read one are optimized
/// from their first call on.
/// </remarks>
/// <param name="start">The state before the first record.</param>
/// <param name="capacity">The number of entries that fit without a copy.</param>
internal sealed class LogReplay(LogState start, int capacity)
{
    private const int LeastCapacity = 16;

    // A list would not hand out its array, and a copy of a million entries takes 50 ms.
    private Entry[] _entries = new Entry[Math.Max(LeastCapacity, capacity)];
    private int _count;
    private LogState _state = start;
    private string _path = "";
    private int _batchAt;

    public LogState State => _state;

    /// <summary>The entries that were read, without a gap up to the last.</summary>
    public ArraySegment<Entry> Entries => new(_entries, 0, _count);

    /// <summary>The index from which on no entry is missing.</summary>
    public long FirstIndex => Entries.Count > 0 ? Entries[0].Index : _state.Last.Index + 1;

    /// <summary>Adds the valid batches of a segment.</summary>
    /// <param name="segment">The segment.</param>
    /// <param name="bytes">The same bytes, in the array to which the entries will refer.</param>
    public void Add(SegmentScan segment, byte[] bytes)
    {
        _path = segment.Path;
        _batchAt = SegmentHeader.Size;
        while (_batchAt < segment.End)
        {
            int length = Batch.LengthOf(bytes.AsSpan(_batchAt));
            AddBatch(bytes, _batchAt, length);
            _batchAt += length;
        }
    }

    /// <summary>
    /// Begins anew with the state of another replay, and with its entries from an index on. These get copies of their
    /// payloads, so the arrays of the segments can be used again.
    /// </summary>
    public LogReplay ContinueFrom(LogReplay before, long index)
    {
        (_state, _count) = (before._state, 0);
        if (_entries.Length < before._entries.Length)
            _entries = new Entry[before._entries.Length];
        foreach (Entry entry in before.Entries.AsSpan((int)Math.Clamp(index - before.FirstIndex, 0, before._count)))
            _entries[_count++] = new Entry(entry.Index, entry.Term, entry.Kind, entry.Payload.ToArray());
        return this;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddBatch(byte[] bytes, int start, int length)
    {
        ReadOnlySpan<byte> batch = bytes.AsSpan(start, length);
        if (Batch.FormatOf(batch) != Batch.Version)
            throw TooNew($"format {Batch.FormatOf(batch):x}");

        int at = Batch.HeaderBytes;
        for (int i = Batch.CountOf(batch); i > 0; i--)
        {
            if (!RecordHeader.TryRead(batch[at..], out RecordHeader record))
                throw Damaged("is shorter than its records");
            if (record.Version != RecordHeader.CurrentVersion)
                throw TooNew($"a record of version {record.Version}");

            at += RecordHeader.Size;
            AddRecord(record.Type, new ReadOnlyMemory<byte>(bytes, start + at, record.BodyBytes));
            at += record.BodyBytes;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRecord(RecordType type, ReadOnlyMemory<byte> memory)
    {
        ReadOnlySpan<byte> body = memory.Span;
        if (body.Length < RecordHeader.LeastBodyBytes(type))
            throw Damaged($"has a record of type {type} with {body.Length} bytes");
        switch (type)
        {
            case RecordType.Entry:
                AddEntry(new Entry(Int64(body), Int64(body[8..]), (EntryKind)body[16], memory[17..]));
                break;
            case RecordType.HardState:
                _state.HardState = new HardState(Int64(body), body[8], Int64(body[9..]));
                break;
            case RecordType.Truncate:
                Truncate(Int64(body));
                break;
            case RecordType.SnapshotAt:
                _state.TakeSnapshot(new LogPosition(Int64(body), Int64(body[8..])));
                break;
            case RecordType.InstalledAt:
                if (!PlantedBugs.IsOn(PlantedStorageBugs.KeepsReplaced))
                    _count = 0;
                _state.InstallSnapshot(new LogPosition(Int64(body), Int64(body[8..])));
                break;
            case RecordType.End:
                break;
            default:
                throw TooNew($"a record of type {(byte)type}");
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddEntry(Entry entry)
    {
        if (entry.Index != _state.Last.Index + 1)
            throw Damaged($"has entry {entry.Index} after entry {_state.Last.Index}");
        if (_count == _entries.Length)
            Array.Resize(ref _entries, 2 * _count);
        _entries[_count++] = entry;
        _state.Last = entry.Position;
    }

    private void Truncate(long from)
    {
        if (from <= 0 || from > _state.Last.Index)
            throw Damaged($"truncates {_state.Last.Index} entries from {from} on");
        _count = (int)Math.Max(0, from - FirstIndex);
        _state.Truncate(from);
    }

    private StorageException Damaged(string what) => new(StorageFault.Damaged,
        $"{_path} is damaged: the batch at offset {_batchAt} {what}.");

    private StorageException TooNew(string what) => new(StorageFault.TooNew,
        $"{_path} was written by a later version: the batch at offset {_batchAt} has {what}.");

    private static long Int64(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt64LittleEndian(bytes);
}
