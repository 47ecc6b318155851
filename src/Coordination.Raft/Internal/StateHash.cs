using System.Buffers.Binary;

namespace Coordination.Raft.Internal;

/// <summary>
/// A 128-bit hash of everything that decides a core's next steps. The explorer treats two states with the same hash as
/// equal. It gives no protection against attacks.
/// </summary>
internal struct StateHash
{
    private ulong _high;
    private ulong _low;

    public readonly UInt128 Value => new(_high, _low);

    public void Add(long value)
    {
        ulong next = (ulong)value;
        _low = Mix(_low + next + 0x9E3779B97F4A7C15);
        _high = Mix((_high ^ next) + 0xD1B54A32D192ED03) + _low;
    }

    public void Add(ReadOnlySpan<byte> bytes)
    {
        Add(bytes.Length);
        for (; bytes.Length >= sizeof(long); bytes = bytes[sizeof(long)..])
            Add(BinaryPrimitives.ReadInt64LittleEndian(bytes));
        foreach (byte value in bytes)
            Add(value);
    }

    // The finalizer of splitmix64.
    private static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
