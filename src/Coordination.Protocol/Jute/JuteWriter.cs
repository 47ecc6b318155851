using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Coordination.Protocol;

/// <summary>
/// Writes the primitive types of jute (<c>BinaryOutputArchive</c>) and frames into a pooled buffer. It is reused, so it
/// usually allocates nothing, and several frames can be sent in one piece.
/// </summary>
public sealed class JuteWriter : IDisposable
{
    /// <summary>
    /// The largest buffer that <see cref="Clear"/> keeps, in bytes. A larger one returns to the pool.
    /// </summary>
    public const int RetainedBytes = 64 * 1024;

    private const int InitialBytes = 512;

    private byte[] _buffer = [];
    private int _length;

    /// <summary>The number of written bytes.</summary>
    public int Length => _length;

    /// <summary>The written bytes. They are valid until the next change of the writer.</summary>
    public ReadOnlyMemory<byte> WrittenMemory => new(_buffer, 0, _length);

    /// <summary>The written bytes. They are valid until the next change of the writer.</summary>
    public ReadOnlySpan<byte> WrittenSpan => new(_buffer, 0, _length);

    /// <summary>Begins a frame and leaves room for its length. Pass the result to <see cref="EndFrame"/>.</summary>
    public int BeginFrame()
    {
        int start = _length;
        Take(sizeof(int));
        return start;
    }

    /// <summary>
    /// Ends the frame that begins at <paramref name="start"/>. Returns its length in bytes, without the four bytes of
    /// the length itself.
    /// </summary>
    public int EndFrame(int start)
    {
        int length = _length - start - sizeof(int);
        BinaryPrimitives.WriteInt32BigEndian(_buffer.AsSpan(start), length);
        return length;
    }

    /// <summary>Removes all bytes after the first <paramref name="length"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Fewer bytes have been written.</exception>
    public void Truncate(int length)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)length, (uint)_length, nameof(length));
        _length = length;
    }

    /// <summary>Removes all bytes.</summary>
    public void Clear()
    {
        _length = 0;
        if (_buffer.Length > RetainedBytes)
            Dispose();
    }

    /// <summary>Returns the buffer to the pool. The writer can still be used.</summary>
    public void Dispose()
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = [];
        _length = 0;
    }

    /// <summary>Appends bytes for the caller to fill. Fill all of them before the next call.</summary>
    public Span<byte> Append(int count) => Take(count);

    /// <summary>Writes a <c>boolean</c>.</summary>
    public void WriteBoolean(bool value) => Take(1)[0] = value ? (byte)1 : (byte)0;

    /// <summary>Writes an unsigned short. Jute has no such type, but the extension of the handshake uses it.</summary>
    public void WriteUInt16(ushort value) => BinaryPrimitives.WriteUInt16BigEndian(Take(sizeof(ushort)), value);

    /// <summary>Writes an <c>int</c>.</summary>
    public void WriteInt32(int value) => BinaryPrimitives.WriteInt32BigEndian(Take(sizeof(int)), value);

    /// <summary>Writes a <c>long</c>.</summary>
    public void WriteInt64(long value) => BinaryPrimitives.WriteInt64BigEndian(Take(sizeof(long)), value);

    /// <summary>Writes bytes without a length.</summary>
    public void WriteRaw(ReadOnlySpan<byte> bytes) => bytes.CopyTo(Take(bytes.Length));

    /// <summary>Writes a <c>buffer</c>.</summary>
    public void WriteBuffer(ReadOnlySpan<byte> bytes)
    {
        Span<byte> target = Take(sizeof(int) + bytes.Length);
        BinaryPrimitives.WriteInt32BigEndian(target, bytes.Length);
        bytes.CopyTo(target[sizeof(int)..]);
    }

    /// <summary>Writes a <c>ustring</c>. Null is written as the length −1.</summary>
    public void WriteString(string? value)
    {
        if (value is null)
        {
            WriteInt32(-1);
            return;
        }

        int start = _length;
        Span<byte> room = Take(sizeof(int) + Encoding.UTF8.GetMaxByteCount(value.Length));
        int bytes = Encoding.UTF8.GetBytes(value, room[sizeof(int)..]);
        _length = start + sizeof(int) + bytes;
        BinaryPrimitives.WriteInt32BigEndian(_buffer.AsSpan(start), bytes);
    }

    /// <summary>
    /// Makes room for further bytes in one step. Growing by steps leaves a buffer of each size in the pool, and each
    /// thread keeps its own.
    /// </summary>
    internal void MakeRoom(int count)
    {
        if (count > _buffer.Length - _length)
            Grow(count);
    }

    private Span<byte> Take(int count)
    {
        int start = _length;
        if (count > _buffer.Length - start)
            Grow(count);
        _length = start + count;
        return _buffer.AsSpan(start, count);
    }

    private void Grow(int count)
    {
        int least = checked(_length + count);
        int wanted = (int)Math.Min(Array.MaxLength, Math.Max(InitialBytes, (long)_buffer.Length * 2));
        byte[] larger = ArrayPool<byte>.Shared.Rent(Math.Max(least, wanted));
        _buffer.AsSpan(0, _length).CopyTo(larger);
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }
}
