using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Coordination.Tree;

/// <summary>Asks the processor to fetch memory that will soon be used, and does not wait for it.</summary>
/// <remarks>
/// The instruction is only a hint. It does no harm after the end of an array, or if the garbage collector has moved the
/// array. Processors other than x86 get no hint.
/// </remarks>
internal static unsafe class Prefetch
{
    private const int LineBytes = 64;

    /// <summary>Fetches the cache line that is a number of lines after a value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Line<T>(ref T value, int linesAfter)
    {
        if (Sse.IsSupported)
            Sse.Prefetch0((byte*)Unsafe.AsPointer(ref value) + (linesAfter * LineBytes));
    }
}
