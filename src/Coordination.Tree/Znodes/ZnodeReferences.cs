using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>All that refers to the record of a znode: its slot, its parent's table, and the cache.</summary>
/// <param name="slots">The znodes.</param>
/// <param name="found">The cache.</param>
internal sealed class ZnodeReferences(ZnodeSlots slots, PathCache found)
{
    /// <summary>Returns the table of a znode's parent.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ChildTable TableOf(Znode child) => slots[child.ParentSlot].Children!; // Not null: it has this child.

    /// <summary>Lets all of them refer to the next record of a znode.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Replace(int slot, Znode previous, Znode next)
    {
        slots.Replace(slot, next);
        if (ZnodeAddress.Of(previous) != ZnodeAddress.Of(next) && slot != ZnodeStore.RootSlot)
            TableOf(next).Replace(previous, next);
        found.Replace(slot, next);
    }
}
