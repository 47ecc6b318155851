using System.Buffers.Binary;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>Collects records in a buffer. All batches use the same buffer.</summary>
internal sealed class BatchWriter
{
    /// <summary>The size limit for the payload of an entry, in bytes.</summary>
    public const int MostPayloadBytes = RecordHeader.MostBodyBytes - RecordHeader.EntryBytes;

    /// <summary>The size limit for the records of a write without its entries, in bytes.</summary>
    public const int MostFixedBytes =
        (2 * RecordHeader.Size) + RecordHeader.HardStateBytes + RecordHeader.TruncateBytes;

    /// <summary>
    /// A very large buffer is given up after this many small batches in a row. A burst of large values would otherwise
    /// let it grow again for each batch.
    /// </summary>
    public const int SmallBatchesUntilShrinking = 64;

    private const int UsualBytes = 4 << 10;
    private const int MostKeptBytes = 4 << 20;

    private byte[] _buffer = new byte[UsualBytes];
    private int _batchesLeft; // Until a very large buffer is given up.

    /// <summary>The number of bytes in the buffer, with the header.</summary>
    public int Length { get; private set; } = Batch.HeaderBytes;

    public int Count { get; private set; }

    public static int BytesOf(Entry entry) => RecordHeader.Size + RecordHeader.EntryBytes + entry.Payload.Length;

    public void Entry(Entry entry)
    {
        Span<byte> body = Record(RecordType.Entry, RecordHeader.EntryBytes + entry.Payload.Length);
        BinaryPrimitives.WriteInt64LittleEndian(body, entry.Index);
        BinaryPrimitives.WriteInt64LittleEndian(body[8..], entry.Term);
        body[16] = (byte)entry.Kind;
        entry.Payload.Span.CopyTo(body[RecordHeader.EntryBytes..]);
    }

    public void HardState(in HardState state)
    {
        Span<byte> body = Record(RecordType.HardState, RecordHeader.HardStateBytes);
        BinaryPrimitives.WriteInt64LittleEndian(body, state.Term);
        body[8] = state.Vote;
        BinaryPrimitives.WriteInt64LittleEndian(body[9..], state.Commit);
    }

    public void Truncate(long from) =>
        BinaryPrimitives.WriteInt64LittleEndian(Record(RecordType.Truncate, RecordHeader.TruncateBytes), from);

    /// <param name="type"><see cref="RecordType.SnapshotAt"/> or <see cref="RecordType.InstalledAt"/>.</param>
    /// <param name="position">The last entry in the snapshot.</param>
    public void Snapshot(RecordType type, LogPosition position)
    {
        Span<byte> body = Record(type, RecordHeader.SnapshotBytes);
        BinaryPrimitives.WriteInt64LittleEndian(body, position.Index);
        BinaryPrimitives.WriteInt64LittleEndian(body[8..], position.Term);
    }

    public void End() => Record(RecordType.End, 0);

    /// <summary>Completes the batch for a segment and an offset. The result is valid until the next record.</summary>
    public ReadOnlySpan<byte> Seal(long number, ulong nonce, long offset)
    {
        Span<byte> batch = _buffer.AsSpan(0, Batch.Align(Length));
        batch[Length..].Clear();
        Batch.WriteHeader(batch, Count, number);
        Batch.Seal(batch, nonce, offset);
        return batch;
    }

    public void Clear()
    {
        if (Length > MostKeptBytes / 4)
            _batchesLeft = SmallBatchesUntilShrinking;
        else if (_buffer.Length > MostKeptBytes && --_batchesLeft <= 0)
            _buffer = new byte[UsualBytes];
        Length = Batch.HeaderBytes;
        Count = 0;
    }

    private Span<byte> Record(RecordType type, int bodyBytes)
    {
        int start = Length;
        Length += RecordHeader.Size + bodyBytes;
        Count++;
        if (Batch.Align(Length) > _buffer.Length)
            Array.Resize(ref _buffer, Math.Max(Batch.Align(Length), 2 * _buffer.Length));

        Span<byte> record = _buffer.AsSpan(start, RecordHeader.Size + bodyBytes);
        new RecordHeader(type, RecordHeader.CurrentVersion, bodyBytes).Write(record);
        return record[RecordHeader.Size..];
    }
}
