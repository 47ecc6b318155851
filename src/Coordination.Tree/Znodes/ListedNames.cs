using System.Buffers;
using System.Numerics;

namespace Coordination.Tree.Znodes;

/// <summary>Lists children, with a cache of their names by their slots. The cache does not change any result.</summary>
/// <remarks>
/// Locks, queues and groups list nearly the same children after each change. A kept name needs neither its record nor a
/// new string. A name is kept from its second listing on, so one walk through the tree leaves no strings behind.
/// </remarks>
internal sealed class ListedNames(ZnodeSlots slots, ZnodeAddresses addresses)
{
    /// <summary>A shorter listing does not use the cache, so most trees have none.</summary>
    public const int FewestChildren = 16;

    /// <summary>A longer name is not kept. The names of locks have about 60 characters.</summary>
    public const int LongestName = 96;

    /// <summary>2 MB. The names add up to 28 MB, if all are as long as they can be.</summary>
    public const int MostEntries = 1 << 17;

    // Its length is a power of two. A free entry has the slot of the root, which is never a child.
    private Entry[] _entries = new Entry[1];

    /// <summary>Returns the names in a new array, in no particular order.</summary>
    public string[] Of(ChildTable children)
    {
        bool isCached = children.Count is >= FewestChildren and <= MostEntries;
        if (isCached && _entries.Length < Math.Min(slots.Length, MostEntries))
            _entries = new Entry[Math.Min(BitOperations.RoundUpToPowerOf2((uint)slots.Length), MostEntries)];
        if (isCached)
            children.OnListed(addresses);

        ZnodeAddress[] listed = ArrayPool<ZnodeAddress>.Shared.Rent(children.Count);
        children.CopyTo(listed);
        string[] names = new string[children.Count];
        for (int i = 0; i < names.Length; i++)
            names[i] = isCached ? NameIn(addresses.SlotAt(listed[i])) : addresses[listed[i]].NameText;
        ArrayPool<ZnodeAddress>.Shared.Return(listed);
        return names;
    }

    /// <summary>Forgets the name of a znode that leaves its slot.</summary>
    public void Remove(int slot) => EntryOf(slot) = default;

    private string NameIn(int slot)
    {
        ref Entry entry = ref EntryOf(slot);
        if (entry.Slot == slot && entry.Name is { } kept)
            return kept;

        string name = slots[slot].NameText;
        entry = new Entry(slot, entry.Slot == slot && name.Length <= LongestName ? name : null);
        return name;
    }

    private ref Entry EntryOf(int slot) => ref _entries[slot & (_entries.Length - 1)];

    private readonly record struct Entry(int Slot, string? Name);
}
