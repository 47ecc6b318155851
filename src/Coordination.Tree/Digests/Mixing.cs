using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Coordination.Tree.Digests;

/// <summary>The basic step of all hashes: a multiplication with a 128-bit result, whose halves are combined.</summary>
internal static class Mixing
{
    // Odd numbers with half of the bits set in every byte, which wyhash requires.
    public const ulong First = 0xa0761d6478bd642f;
    public const ulong Second = 0xe7037ed1a0b428db;
    public const ulong Third = 0x8ebc6af09c88c6e3;
    public const ulong Fourth = 0x589965cc75374cc3;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Fold(ulong x, ulong y)
    {
        // On x64, Math.BigMul passes the lower half through memory, and each step of a hash waits for that.
        if (Bmi2.X64.IsSupported)
            return Bmi2.X64.MultiplyNoFlags(x, y) ^ unchecked(x * y);
        ulong high = Math.BigMul(x, y, out ulong low);
        return high ^ low;
    }
}
