namespace Coordination.Tree.Znodes;

/// <summary>Reads the ancestors and the descendants of a znode.</summary>
internal static class ZnodeRelatives
{
    /// <summary>Returns the path of the znode in a slot.</summary>
    public static ZPath PathOf(this ZnodeStore store, int slot)
    {
        int length = 0;
        for (int s = slot; s != ZnodeStore.RootSlot; s = store[s].ParentSlot)
            length += store[s].NameLength + 1;
        if (length == 0)
            return ZPath.Root;

        return ZPath.Trusted(string.Create(length, (store, slot), static (text, from) =>
        {
            (ZnodeStore store, int at) = from;
            for (int end = text.Length; at != ZnodeStore.RootSlot; at = store[at].ParentSlot)
            {
                Znode znode = store[at];
                int start = end - znode.NameLength;
                znode.CopyNameTo(text[start..end]);
                text[start - 1] = '/';
                end = start - 1;
            }
        }));
    }

    /// <summary>Returns the names of a znode's children.</summary>
    public static string[] NamesOfChildren(this ZnodeStore store, Znode znode)
    {
        if (znode.Children is not { } children)
            return [];

        int[] slots = new int[children.Count];
        children.CopyTo(slots);
        string[] names = new string[slots.Length];
        for (int i = 0; i < names.Length; i++)
            names[i] = store[slots[i]].NameText;
        return names;
    }

    /// <summary>Returns the number of znodes at and below a znode, and the size of their data in bytes.</summary>
    public static (long Znodes, long DataBytes) MeasureFrom(this ZnodeStore store, Znode top)
    {
        long znodes = 0;
        long bytes = 0;
        var waiting = new Stack<Znode>([top]);
        while (waiting.TryPop(out Znode znode))
        {
            znodes++;
            bytes += znode.DataLength;
            if (znode.Children is not { } children)
                continue;

            int[] slots = new int[children.Count];
            children.CopyTo(slots);
            foreach (int slot in slots)
                waiting.Push(store[slot]);
        }

        return (znodes, bytes);
    }

    /// <summary>Returns the number of descendants of a znode.</summary>
    public static int CountBelow(this ZnodeStore store, Znode top) =>
        top.Slot == ZnodeStore.RootSlot ? store.Count - 1 : (int)store.MeasureFrom(top).Znodes - 1;
}
