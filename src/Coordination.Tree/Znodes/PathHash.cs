using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Coordination.Tree.Digests;

namespace Coordination.Tree.Znodes;

/// <summary>
/// The 64-bit hash of a path. It is computed name by name from the root, so a search in the tree produces it on its
/// way.
/// </summary>
/// <remarks>
/// It serves to find a child in the table of its parent, and to distinguish znodes in the state digest. It is the same
/// on all replicas.
/// </remarks>
internal static class PathHash
{
    /// <summary>Returns the hash of the root, from which all others are computed.</summary>
    public static ulong Root(ulong seed) => Mixing.Fold(seed ^ Mixing.First, Mixing.Second);

    /// <summary>Returns the hash of a complete path, without using the tree.</summary>
    /// <remarks>It finds the slashes of eight characters at once, so no search waits for the one before it.</remarks>
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static ulong Of(ulong root, ReadOnlySpan<char> path)
    {
        ulong hash = root;
        int start = 1;
        for (int block = 1; block < path.Length; block += Vector128<ushort>.Count)
        {
            for (uint slashes = SlashesAt(path, block); slashes != 0; slashes &= slashes - 1)
            {
                int end = block + BitOperations.TrailingZeroCount(slashes);
                hash = Add(hash, path[start..end]);
                start = end + 1;
            }
        }

        return start < path.Length ? Add(hash, path[start..]) : hash;
    }

    /// <summary>Returns the hash of a child.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static ulong Child(ulong parent, ReadOnlySpan<char> name) => Add(parent, name);

    // Returns one bit for each of up to eight characters from a place on: 1 for a slash.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint SlashesAt(ReadOnlySpan<char> path, int at)
    {
        int from = Math.Min(at, path.Length - Vector128<ushort>.Count); // The last block overlaps the one before.
        if (from >= 0)
        {
            var block = Vector128.Create(MemoryMarshal.Cast<char, ushort>(path[from..]));
            return Vector128.Equals(block, Vector128.Create((ushort)'/')).ExtractMostSignificantBits() >> (at - from);
        }

        uint slashes = 0;
        for (int i = at; i < path.Length; i++)
            slashes |= (path[i] == '/' ? 1u : 0u) << (i - at);
        return slashes;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Add(ulong parent, ReadOnlySpan<char> name)
    {
        ReadOnlySpan<byte> rest = MemoryMarshal.AsBytes(name);
        ulong hash = parent;
        while (rest.Length > 16)
        {
            hash = Mixing.Fold(Read8(rest) ^ Mixing.Second, Read8(rest[8..]) ^ hash);
            rest = rest[16..];
        }

        // The last bytes, 16 or fewer, are read from both ends and may overlap. The length of the name distinguishes
        // names that look equal because of this.
        (ulong first, ulong second) = rest.Length switch
        {
            >= 8 => (Read8(rest), Read8(rest[^8..])),
            >= 4 => (Read4(rest), Read4(rest[^4..])),
            >= 2 => (BinaryPrimitives.ReadUInt16LittleEndian(rest), 0UL),
            _ => (0UL, 0UL),
        };
        hash = Mixing.Fold(first ^ Mixing.Third, second ^ hash);
        return Mixing.Fold(hash ^ Mixing.Fourth, (ulong)name.Length ^ Mixing.Second);
    }

    private static ulong Read8(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt64LittleEndian(bytes);

    private static ulong Read4(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt32LittleEndian(bytes);
}
