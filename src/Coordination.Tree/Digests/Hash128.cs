using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Coordination.Tree.Digests;

/// <summary>
/// A 128-bit hash of numbers and bytes, for state digests. It is the same on every machine and in every version.
/// </summary>
/// <remarks>
/// It has two chains of 64×64-bit multiplications, whose halves are combined as in wyhash. The chains are independent,
/// so the processor runs them in parallel. The hash is not cryptographic: it finds differences, not attacks.
/// </remarks>
internal struct Hash128(ulong seed)
{
    private ulong _low = seed ^ Mixing.First;
    private ulong _high = seed ^ Mixing.Second;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(ulong first, ulong second)
    {
        _low = Mixing.Fold(first ^ Mixing.Third, second ^ _low);
        _high = Mixing.Fold(second ^ Mixing.Fourth, first ^ _high);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(long first, long second) => Add((ulong)first, (ulong)second);

    /// <summary>Adds bytes and their number, so that different sequences of calls have different hashes.</summary>
    /// <remarks>Inlined into a long method, its loop would keep the hash in memory, not in registers.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    public void Add(ReadOnlySpan<byte> bytes)
    {
        Hash128 hash = this; // A copy stays in registers from step to step.
        ReadOnlySpan<byte> rest = bytes;
        while (rest.Length >= 16)
        {
            hash.Add(
                BinaryPrimitives.ReadUInt64LittleEndian(rest), BinaryPrimitives.ReadUInt64LittleEndian(rest[8..]));
            rest = rest[16..];
        }

        // Zeros fill up the rest. If there are bytes before the rest, a shift does that without a copy.
        UInt128 last = UInt128.Zero;
        if (bytes.Length < 16)
            last = Padded(bytes);
        else if (!rest.IsEmpty)
            last = BinaryPrimitives.ReadUInt128LittleEndian(bytes[^16..]) >> (8 * (16 - rest.Length));
        hash.Add((ulong)last, (ulong)(last >> 64));
        hash.Add((ulong)bytes.Length, Mixing.First);
        this = hash;
    }

    /// <summary>Adds the UTF-16 code units of a text, and its length.</summary>
    public void Add(ReadOnlySpan<char> text)
    {
        ulong held = 0;
        int count = 0;
        foreach (char c in text)
        {
            held = (held << 16) | c;
            if (++count % 4 == 0)
                Add(held, Mixing.Second);
        }

        Add(held, (ulong)text.Length);
    }

    public readonly UInt128 Value
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => new(
            Mixing.Fold(_high ^ Mixing.First, _low ^ Mixing.Fourth),
            Mixing.Fold(_low ^ Mixing.Second, _high ^ Mixing.Third));
    }

    // A method with stackalloc guards its stack, and copies its arguments for that. Inlined, all callers would.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static UInt128 Padded(ReadOnlySpan<byte> bytes)
    {
        Span<byte> padded = stackalloc byte[16];
        padded.Clear();
        bytes.CopyTo(padded);
        return BinaryPrimitives.ReadUInt128LittleEndian(padded);
    }
}
