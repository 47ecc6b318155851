using System.Buffers.Binary;
using Coordination.Protocol;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Imports;

/// <summary>
/// Reads the jute primitives of a ZooKeeper file in order, and computes the checksum of all bytes read.
/// </summary>
internal sealed class JuteInput(Stream source, string path) : IDisposable
{
    private const int FirstBytes = 1 << 20;
    private const int MostBytes = 256 << 20; // Above any usual jute.maxbuffer.

    private byte[] _buffer = new byte[FirstBytes];
    private int _start;
    private int _end;
    private Adler32 _checksum = new();

    /// <summary>The file's path.</summary>
    public string Path => path;

    /// <summary>The number of bytes read.</summary>
    public long Position { get; private set; }

    /// <summary>The checksum of all bytes read.</summary>
    public uint Checksum => _checksum.Value;

    public int Int32() => BinaryPrimitives.ReadInt32BigEndian(Take(sizeof(int)));

    public long Int64() => BinaryPrimitives.ReadInt64BigEndian(Take(sizeof(long)));

    /// <summary>Reads a buffer that has its length before it. The result is valid until the next call.</summary>
    /// <param name="isNull">Whether the buffer is null (length -1).</param>
    public ReadOnlySpan<byte> Buffer(out bool isNull)
    {
        int length = Int32();
        isNull = length == -1;
        if (length is < -1 or > MostBytes)
            throw Damaged($"has a buffer with the invalid length {length}");
        return Take(Math.Max(0, length));
    }

    public string Text() => TextOrNull() ?? throw Damaged("has a missing text");

    public string? TextOrNull()
    {
        if (!TryFill(sizeof(int)))
            throw Damaged("ends");
        int length = BinaryPrimitives.ReadInt32BigEndian(_buffer.AsSpan(_start));
        if (length is < -1 or > MostBytes)
            throw Damaged($"has a text with the invalid length {length}");
        var reader = new JuteReader(Take(sizeof(int) + Math.Max(0, length)));
        return length == -1 ? null : reader.ReadString(MostBytes) ?? throw Damaged("has an invalid text");
    }

    /// <summary>
    /// Takes a number of bytes, which are valid until the next call. Returns false and takes nothing if fewer are left.
    /// </summary>
    public bool TryTake(int length, out ReadOnlySpan<byte> bytes)
    {
        bytes = default;
        if (!TryFill(length))
            return false;
        bytes = _buffer.AsSpan(_start, length);
        _checksum.Add(bytes);
        _start += length;
        Position += length;
        return true;
    }

    /// <summary>Creates the exception for a damaged file.</summary>
    /// <param name="what">The fault at the present offset, as a predicate, such as <c>ends</c>.</param>
    public StorageException Damaged(string what) =>
        new(StorageFault.Damaged, $"{path} is damaged: it {what} at offset {Position}.");

    public void Dispose() => source.Dispose();

    private ReadOnlySpan<byte> Take(int length) =>
        TryTake(length, out ReadOnlySpan<byte> bytes) ? bytes : throw Damaged("ends");

    private bool TryFill(int length)
    {
        if (_end - _start >= length)
            return true;
        int left = _end - _start;
        byte[] next = length <= _buffer.Length ? _buffer : new byte[length];
        _buffer.AsSpan(_start, left).CopyTo(next);
        (_buffer, _start, _end) = (next, 0, left);
        try
        {
            _end += source.ReadAtLeast(_buffer.AsSpan(_end), length - left, throwOnEndOfStream: false);
        }
        catch (InvalidDataException error)
        {
            throw new StorageException(StorageFault.Damaged, $"{path} is damaged: {error.Message}", error);
        }

        return _end >= length;
    }
}
