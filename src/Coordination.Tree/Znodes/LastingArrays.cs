namespace Coordination.Tree.Znodes;

/// <summary>Allocates the arrays by which a large tree grows.</summary>
/// <remarks>
/// An ordinary array that stays is moved by two garbage collections, to memory that was never used before. All threads
/// wait meanwhile. An array on the heap of pinned objects is never moved, and only full collections look at it. That
/// heap is slow to allocate from and to clean, so small trees do not use it.
/// </remarks>
internal static class LastingArrays
{
    /// <param name="length">The number of elements.</param>
    /// <param name="isOfManyZnodes">Whether the array is part of a table for thousands of znodes.</param>
    public static T[] Allocate<T>(int length, bool isOfManyZnodes)
    {
        if (!isOfManyZnodes)
            return new T[length];

        // A hash table reads a place before it writes there. If a new page is read first, the kernel interrupts the
        // program twice for it. Writing first saves a tenth of all page faults of creates.
        T[] array = GC.AllocateUninitializedArray<T>(length, pinned: true);
        array.AsSpan().Clear();
        return array;
    }
}
