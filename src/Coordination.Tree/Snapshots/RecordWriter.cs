using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Text;

namespace Coordination.Tree.Snapshots;

/// <summary>Appends fields of records to a growing buffer, and returns the bytes from its front.</summary>
/// <param name="capacity">The length of the buffer before it grows, in bytes.</param>
internal sealed class RecordWriter(int capacity = 4 << 10)
{
    private byte[] _buffer = new byte[capacity];
    private int _start;
    private int _end;

    public int Length => _end - _start;

    public void Byte(byte value) => Reserve(1)[0] = value;

    public void Flag(bool value) => Byte(value ? (byte)1 : (byte)0);

    public void Int64(long value) => BinaryPrimitives.WriteInt64LittleEndian(Reserve(sizeof(long)), value);

    public void UInt64(ulong value) => BinaryPrimitives.WriteUInt64LittleEndian(Reserve(sizeof(ulong)), value);

    /// <summary>
    /// Writes seven bits in each byte, the lowest first. The eighth bit tells that more bytes follow.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Number(ulong value)
    {
        if (value < 0x80)
            Byte((byte)value);
        else
            LongNumber(value);
    }

    public void Number(int value) => Number((uint)value);

    public void Bytes(ReadOnlySpan<byte> bytes)
    {
        Number(bytes.Length);
        bytes.CopyTo(Reserve(bytes.Length));
    }

    public void Text(string text) => Text((text ?? throw new ArgumentNullException(nameof(text))).AsSpan());

    public void Text(ReadOnlySpan<char> text)
    {
        // Nearly every text is short and in ASCII. Then its length is known, and one pass is enough.
        if (text.Length < 0x80)
        {
            Span<byte> room = Reserve(1 + text.Length);
            room[0] = (byte)text.Length;
            if (Ascii.FromUtf16(text, room[1..], out _) == OperationStatus.Done)
                return;
            _end -= room.Length;
        }

        int length = Encoding.UTF8.GetByteCount(text);
        Number(length);
        Encoding.UTF8.GetBytes(text, Reserve(length));
    }

    /// <summary>Removes bytes from the front and returns them. They are valid until the next call.</summary>
    public ReadOnlySpan<byte> Take(int length)
    {
        ReadOnlySpan<byte> taken = _buffer.AsSpan(_start, length);
        _start += length;
        if (_start == _end)
            _start = _end = 0; // What comes next is written where the processor's cache still has the buffer.
        return taken;
    }

    /// <summary>Moves bytes from the front into one chunk of a snapshot. Returns false if there are none.</summary>
    public bool TryTakeChunk(IBufferWriter<byte> sink)
    {
        int length = Math.Min(Length, SnapshotFormat.PayloadBytes);
        if (length == 0)
            return false;

        ReadOnlySpan<byte> payload = Take(length);
        Span<byte> chunk = sink.GetSpan(SnapshotFormat.ChunkHeaderBytes + length);
        BinaryPrimitives.WriteInt32LittleEndian(chunk, length);
        BinaryPrimitives.WriteUInt32LittleEndian(chunk[4..], SnapshotFormat.Crc32C(payload));
        payload.CopyTo(chunk[SnapshotFormat.ChunkHeaderBytes..]);
        sink.Advance(SnapshotFormat.ChunkHeaderBytes + length);
        return true;
    }

    private void LongNumber(ulong value)
    {
        Span<byte> parts = Reserve((BitOperations.Log2(value) / 7) + 1);
        for (int i = 0; i < parts.Length - 1; i++, value >>= 7)
            parts[i] = (byte)(value | 0x80);
        parts[^1] = (byte)value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Reserve(int length)
    {
        if (_buffer.Length - _end < length)
            MakeRoom(length);
        int start = _end;
        _end = start + length;
        return _buffer.AsSpan(start, length);
    }

    private void MakeRoom(int length)
    {
        ReadOnlySpan<byte> kept = _buffer.AsSpan(_start, Length);
        long needed = (long)kept.Length + length;
        byte[] next = needed <= _buffer.Length / 2 ? _buffer : new byte[(int)Math.Min(needed * 2, Array.MaxLength)];
        kept.CopyTo(next);
        _end = kept.Length;
        _start = 0;
        _buffer = next;
    }
}
