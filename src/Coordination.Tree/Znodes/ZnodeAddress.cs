using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>What a table of children knows of a child: the place of its record, or else its slot.</summary>
/// <remarks>
/// Most znodes of a large tree are in a segment and have no extension. A search for such a znode waits for memory
/// twice, for the table and for the record. With the slot between them it would wait three times. The address changes
/// when the record moves: see <see cref="ZnodeReferences.Replace"/>.
/// </remarks>
/// <param name="Value">A slot; or the highest bit, the segment, and the offset in units of the alignment.</param>
internal readonly record struct ZnodeAddress(uint Value)
{
    /// <summary>The highest number of a segment in an address. Those up to it hold at most 8 GiB.</summary>
    public const int LastSegment = (1 << (31 - OffsetBits)) - 1;

    private const int OffsetBits = 20; // They reach the end of the largest segment.
    private const uint PlaceBit = 1u << 31;

    /// <summary>The address of the root. It also stands for no child, as the root is never one.</summary>
    public static ZnodeAddress Root => default;

    /// <summary>Whether it has a segment and an offset, and no slot.</summary>
    public bool IsPlace => Value >= PlaceBit;

    public int Slot => (int)Value;

    public int Segment => (int)(Value >> OffsetBits) & LastSegment;

    public int Offset => (int)(Value & ((1 << OffsetBits) - 1)) * ZnodeHeader.Alignment;

    /// <summary>Returns the address of a znode that has its slot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ZnodeAddress Of(Znode znode) =>
        znode.Segment is > RecordPlace.NoSegment and <= LastSegment && znode.Extension is null
            ? new(PlaceBit | ((uint)znode.Segment << OffsetBits) | ((uint)znode.Offset / ZnodeHeader.Alignment))
            : OfSlot(znode.Slot);

    /// <summary>Returns the address that stays valid while a znode exists.</summary>
    public static ZnodeAddress OfSlot(int slot) => new((uint)slot);
}
