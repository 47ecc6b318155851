using System.Buffers.Binary;

namespace Coordination.Tree.Snapshots;

/// <summary>Assembles and checks chunks from input of any size, and keeps the payload until it is read.</summary>
internal sealed class ChunkAssembler
{
    private readonly byte[] _header = new byte[SnapshotFormat.ChunkHeaderBytes];

    private int _headerBytes;
    private int _chunkBytes;

    // The checked bytes from _start to _end, and then the bytes of the chunk that is not complete.
    private byte[] _payload = [];
    private int _start;
    private int _end;

    /// <summary>The checked payload that has not been read yet.</summary>
    public ReadOnlySpan<byte> Payload => _payload.AsSpan(_start.._end);

    /// <summary>Whether the input so far ends within a chunk.</summary>
    public bool IsWithinChunk => _headerBytes > 0;

    public void Skip(int length) => _start += length;

    /// <summary>
    /// Takes input up to the end of one chunk and returns its size in bytes. Sets <paramref name="fault"/> if the chunk
    /// is invalid.
    /// </summary>
    public int Take(ReadOnlySpan<byte> input, out string? fault)
    {
        fault = null;
        int used = Math.Min(input.Length, SnapshotFormat.ChunkHeaderBytes - _headerBytes);
        input[..used].CopyTo(_header.AsSpan(_headerBytes));
        _headerBytes += used;
        if (_headerBytes < SnapshotFormat.ChunkHeaderBytes)
            return used;

        int length = BinaryPrimitives.ReadInt32LittleEndian(_header);
        if (length is <= 0 or > SnapshotFormat.PayloadBytes)
        {
            fault = $"A chunk has a length of {length} bytes; it must be from 1 to {SnapshotFormat.PayloadBytes}.";
            return used;
        }

        if (_payload.Length - _end < length)
            MakeRoom(length);
        int part = Math.Min(input.Length - used, length - _chunkBytes);
        input.Slice(used, part).CopyTo(_payload.AsSpan(_end + _chunkBytes));
        _chunkBytes += part;
        if (_chunkBytes == length)
            fault = Complete(_payload.AsSpan(_end, length));
        return used + part;
    }

    private string? Complete(ReadOnlySpan<byte> chunk)
    {
        uint expected = BinaryPrimitives.ReadUInt32LittleEndian(_header.AsSpan(4));
        uint actual = SnapshotFormat.Crc32C(chunk);
        if (actual != expected)
            return $"The checksum of a chunk is {actual:x8}, not {expected:x8}.";

        _end += chunk.Length;
        _headerBytes = 0;
        _chunkBytes = 0;
        return null;
    }

    // Only before the first byte of a chunk, as the room for all of it stays.
    private void MakeRoom(int length)
    {
        int kept = _end - _start;
        int needed = kept + length;
        byte[] next = needed <= _payload.Length ? _payload : new byte[(int)Math.Min(Array.MaxLength, 2L * needed)];
        _payload.AsSpan(_start, kept).CopyTo(next);
        (_payload, _start, _end) = (next, 0, kept);
    }
}
