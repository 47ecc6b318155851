using System.Buffers.Binary;

namespace Coordination.Protocol;

/// <summary><c>zookeeper.jute: Stat</c>.</summary>
internal static class StatRecord
{
    public const int Length = 68;

    public static void WriteStat(this JuteWriter writer, in Stat stat)
    {
        Span<byte> target = writer.Append(Length);
        BinaryPrimitives.WriteInt64BigEndian(target, stat.Czxid.Value);
        BinaryPrimitives.WriteInt64BigEndian(target[8..], stat.Mzxid.Value);
        BinaryPrimitives.WriteInt64BigEndian(target[16..], stat.CtimeMs);
        BinaryPrimitives.WriteInt64BigEndian(target[24..], stat.MtimeMs);
        BinaryPrimitives.WriteInt32BigEndian(target[32..], stat.Version);
        BinaryPrimitives.WriteInt32BigEndian(target[36..], stat.Cversion);
        BinaryPrimitives.WriteInt32BigEndian(target[40..], stat.Aversion);
        BinaryPrimitives.WriteInt64BigEndian(target[44..], stat.EphemeralOwner.Value);
        BinaryPrimitives.WriteInt32BigEndian(target[52..], stat.DataLength);
        BinaryPrimitives.WriteInt32BigEndian(target[56..], stat.NumChildren);
        BinaryPrimitives.WriteInt64BigEndian(target[60..], stat.Pzxid.Value);
    }

    public static Stat ReadStat(this ref JuteReader reader)
    {
        ReadOnlySpan<byte> source = reader.Take(Length);
        return source.Length < Length ? default : new Stat(
            Czxid: new(BinaryPrimitives.ReadInt64BigEndian(source)),
            Mzxid: new(BinaryPrimitives.ReadInt64BigEndian(source[8..])),
            CtimeMs: BinaryPrimitives.ReadInt64BigEndian(source[16..]),
            MtimeMs: BinaryPrimitives.ReadInt64BigEndian(source[24..]),
            Version: BinaryPrimitives.ReadInt32BigEndian(source[32..]),
            Cversion: BinaryPrimitives.ReadInt32BigEndian(source[36..]),
            Aversion: BinaryPrimitives.ReadInt32BigEndian(source[40..]),
            EphemeralOwner: new(BinaryPrimitives.ReadInt64BigEndian(source[44..])),
            DataLength: BinaryPrimitives.ReadInt32BigEndian(source[52..]),
            NumChildren: BinaryPrimitives.ReadInt32BigEndian(source[56..]),
            Pzxid: new(BinaryPrimitives.ReadInt64BigEndian(source[60..])));
    }
}
