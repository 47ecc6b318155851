using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;

namespace Coordination.Protocol;

/// <summary>Reads the primitive types of jute (<c>BinaryInputArchive</c>) from a span.</summary>
/// <remarks>
/// After the first error, all reads return empty values. So a record can be read field by field, with one check of
/// <see cref="Fault"/> at its end.
/// </remarks>
public ref struct JuteReader
{
    private readonly ReadOnlySpan<byte> _source;
    private int _position;

    /// <summary>Creates a reader at the start of <paramref name="source"/>.</summary>
    public JuteReader(ReadOnlySpan<byte> source) => _source = source;

    /// <summary>The first error; <see cref="DecodeFault.None"/> if there is none yet.</summary>
    public DecodeFault Fault { get; private set; }

    /// <summary>
    /// The same bytes as memory, if the data of a request may refer to them. Empty if data has to be copied, which is
    /// the default.
    /// </summary>
    internal ReadOnlyMemory<byte> Lent { get; init; }

    /// <summary>The number of bytes that have been read.</summary>
    public readonly int Position => _position;

    /// <summary>The number of bytes that are left; 0 after an error.</summary>
    public readonly int Remaining => _source.Length - _position;

    /// <summary>Sets the error, unless there is one already, and stops reading.</summary>
    public void Fail(DecodeFault fault)
    {
        if (Fault == DecodeFault.None)
            Fault = fault;
        _position = _source.Length;
    }

    /// <summary>Reads a <c>boolean</c>: a byte that is 0 for false.</summary>
    public bool ReadBoolean() => Take(1) is [not 0];

    /// <summary>Reads an <c>int</c>.</summary>
    public int ReadInt32() => BinaryPrimitives.TryReadInt32BigEndian(Take(sizeof(int)), out int value) ? value : 0;

    /// <summary>Reads a <c>long</c>.</summary>
    public long ReadInt64() => BinaryPrimitives.TryReadInt64BigEndian(Take(sizeof(long)), out long value) ? value : 0;

    /// <summary>Reads a <c>buffer</c> without a copy. A null buffer is read as an empty one.</summary>
    /// <param name="limit">The longest buffer that is accepted, in bytes.</param>
    public ReadOnlySpan<byte> ReadBuffer(int limit) => ReadBuffer(limit, out _);

    /// <summary>Reads a <c>buffer</c> without a copy.</summary>
    /// <param name="limit">The longest buffer that is accepted, in bytes.</param>
    /// <param name="isNull">Whether the buffer is null (length −1).</param>
    public ReadOnlySpan<byte> ReadBuffer(int limit, out bool isNull)
    {
        int length = ReadInt32();
        isNull = length == -1 && Fault == DecodeFault.None;
        if (length <= 0)
        {
            if (length < -1)
                Fail(DecodeFault.NegativeLength);
            return default;
        }

        if (length <= limit)
            return Take(length);
        Fail(DecodeFault.OverLimit);
        return default;
    }

    /// <summary>
    /// Reads a <c>ustring</c> in UTF-8, or in the variant that Java writes. Returns null for a null string (length −1)
    /// and after an error.
    /// </summary>
    /// <param name="limit">The longest text that is accepted, in bytes.</param>
    public string? ReadString(int limit)
    {
        ReadOnlySpan<byte> bytes = ReadBuffer(limit, out bool isNull);
        if (isNull || Fault != DecodeFault.None)
            return null;
        if (Ascii.IsValid(bytes))
            return Encoding.Latin1.GetString(bytes); // Nearly every text, and faster than as UTF-8.
        if (Utf8.IsValid(bytes))
            return Encoding.UTF8.GetString(bytes);
        if (ModifiedUtf8.Decode(bytes) is { } text)
            return text;
        Fail(DecodeFault.InvalidText);
        return null;
    }

    /// <summary>Reads the number of elements of a <c>vector</c>; 0 for a null vector (−1).</summary>
    /// <param name="limit">The largest number that is accepted.</param>
    /// <param name="bytesEach">The smallest size of an element in bytes. If the rest of the frame is too short for all
    /// elements, this is an error.</param>
    public int ReadCount(int limit, int bytesEach)
    {
        int count = ReadInt32();
        if (count <= 0)
        {
            if (count < -1)
                Fail(DecodeFault.NegativeLength);
            return 0;
        }

        if (count > limit)
            Fail(DecodeFault.OverLimit);
        else if ((long)count * bytesEach > Remaining)
            Fail(DecodeFault.Truncated);
        else
            return count;
        return 0;
    }

    /// <summary>
    /// Skips the next bytes if they are equal to <paramref name="expected"/>. Otherwise returns false and reads
    /// nothing.
    /// </summary>
    public bool TrySkip(ReadOnlySpan<byte> expected)
    {
        if (!_source[_position..].StartsWith(expected))
            return false;
        _position += expected.Length;
        return true;
    }

    /// <summary>Reads a number of bytes without a copy. Returns none if fewer are left.</summary>
    internal ReadOnlySpan<byte> Take(int count)
    {
        if (count > Remaining)
        {
            Fail(DecodeFault.Truncated);
            return default;
        }

        ReadOnlySpan<byte> taken = _source.Slice(_position, count);
        _position += count;
        return taken;
    }
}
