using System.Buffers.Binary;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The origin of a command. It precedes the command in the payload of its entry, little-endian: <c>version u8 = 1 |
/// replica u8 | number i64</c>. The replica of the waiting client recognizes its command by it, whichever leader wrote
/// the entry.
/// </summary>
/// <param name="Replica">The replica to which the client is connected.</param>
/// <param name="Number">
/// The number of the command. It only increases. Each start of the replica begins with a random number, so that none
/// occurs twice.
/// </param>
internal readonly record struct EntryOrigin(byte Replica, long Number)
{
    public const int Length = 10;

    private const byte Version = 1;

    public void Write(Span<byte> to)
    {
        to[0] = Version;
        to[1] = Replica;
        BinaryPrimitives.WriteInt64LittleEndian(to[2..], Number);
    }

    public static bool TryRead(ReadOnlySpan<byte> payload, out EntryOrigin origin)
    {
        bool isOne = payload.Length >= Length && payload[0] == Version;
        origin = isOne ? new EntryOrigin(payload[1], BinaryPrimitives.ReadInt64LittleEndian(payload[2..])) : default;
        return isOne;
    }
}
