using System.Buffers.Binary;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The part of a <see cref="SnapshotHeader"/> that names the file with the rest of the snapshot; little-endian:
/// <code>index i64 | term i64 | copy u8 | length of the changes i64</code>
/// </summary>
/// <param name="Base">That file.</param>
/// <param name="ChangesBytes">The size of the changes that follow the header; 0 if the base has the same tree.</param>
internal readonly record struct BaseLink(BaseName Base, long ChangesBytes)
{
    public const int Size = 25;

    public static BaseLink Read(ReadOnlySpan<byte> bytes) => new(
        new BaseName(
            new LogPosition(
                BinaryPrimitives.ReadInt64LittleEndian(bytes), BinaryPrimitives.ReadInt64LittleEndian(bytes[8..])),
            bytes[16]),
        BinaryPrimitives.ReadInt64LittleEndian(bytes[17..]));

    public byte[] ToBytes()
    {
        byte[] bytes = new byte[Size];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, Base.Position.Index);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), Base.Position.Term);
        bytes[16] = Base.Copy;
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(17), ChangesBytes);
        return bytes;
    }
}
