using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>Finds znodes by their addresses.</summary>
/// <param name="slots">The znodes.</param>
internal sealed class ZnodeAddresses(ZnodeSlots slots)
{
    // The arrays of the segments by their numbers, with gaps. While a snapshot is loaded, one thread adds segments and
    // another one reads this array. The reader needs only earlier segments, and a larger array is filled first.
    // RecordSegments has the same arrays, but a search would have to read one more object there.
    private byte[]?[] _segments = [];

    /// <summary>Returns the znode at an address from a table of children.</summary>
    public Znode this[ZnodeAddress address]
    {
        // Not null: a segment with the record of a child is not empty.
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => address.IsPlace
            ? new Znode(new RecordPlace(_segments[address.Segment]!, address.Offset, address.Segment))
            : slots[address.Slot];
    }

    /// <summary>Returns the slot of the znode at an address. It reads the record only if it has to.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int SlotAt(ZnodeAddress address) => address.IsPlace ? this[address].Slot : address.Slot;

    /// <summary>Notes the array of a new segment, or null for one that is empty.</summary>
    public void SetSegment(int number, byte[]? bytes)
    {
        if (number >= _segments.Length)
            Array.Resize(ref _segments, 2 * number);
        _segments[number] = bytes;
    }
}
