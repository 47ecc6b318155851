using System.Buffers.Binary;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Peers;

/// <summary>A message on a connection: <c>length u32 | crc32c u32 | message</c>, little-endian.</summary>
internal static class PeerFrame
{
    public const int HeaderBytes = 8;

    /// <summary>The size limit of a message, in bytes. It has room for the largest entry with its headers.</summary>
    public const int MostBytes = 32 << 20;

    /// <summary>Writes a message with its header. Returns the number of bytes written.</summary>
    public static int Write(PeerMessage message, Span<byte> to)
    {
        int length = PeerCodec.Encode(message, to[HeaderBytes..]);
        BinaryPrimitives.WriteInt32LittleEndian(to, length);
        BinaryPrimitives.WriteUInt32LittleEndian(to[sizeof(int)..], Checksum.Of(to.Slice(HeaderBytes, length)));
        return HeaderBytes + length;
    }

    /// <exception cref="IOException">The length is out of range.</exception>
    public static int ReadLength(ReadOnlySpan<byte> header)
    {
        int length = BinaryPrimitives.ReadInt32LittleEndian(header);
        return length is > 0 and <= MostBytes
            ? length
            : throw new IOException($"a message has {(uint)length} bytes, and the limit is {MostBytes}");
    }

    /// <exception cref="IOException">The message is damaged, or has a later version.</exception>
    public static PeerMessage Read(ReadOnlySpan<byte> header, ReadOnlyMemory<byte> bytes)
    {
        if (Checksum.Of(bytes.Span) != BinaryPrimitives.ReadUInt32LittleEndian(header[sizeof(int)..]))
            throw new IOException("a message does not match its checksum");
        return PeerCodec.TryDecode(bytes, out PeerMessage? message)
            ? message
            : throw new IOException(PeerCodec.DescribeFault(bytes.Span));
    }
}
