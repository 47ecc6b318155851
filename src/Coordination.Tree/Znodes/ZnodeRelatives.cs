using System.Runtime.CompilerServices;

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

    /// <summary>
    /// Whether a znode has a path. Compares the names from the last one to the first. A read needs the array with the
    /// last name anyway, and many paths share the others.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, it would use up the inlining budget of its callers.
    public static bool IsAt(this ZnodeStore store, Znode znode, ReadOnlySpan<char> path)
    {
        int end = path.Length;
        while (true)
        {
            ref readonly ZnodeHeader header = ref znode.Fields;
            int slash = end - header.NameLength - 1;
            if (slash < 0 || path[slash] != '/' || !znode.IsNamed(path[(slash + 1)..end]))
                return false;
            bool isTop = header.ParentSlot == ZnodeStore.RootSlot;
            if (isTop || slash == 0)
                return isTop && slash == 0;
            znode = store[header.ParentSlot];
            end = slash;
        }
    }

    /// <summary>Returns the names of a znode's children.</summary>
    public static string[] NamesOfChildren(this ZnodeStore store, Znode znode) =>
        znode.Children is { } children ? store.Names.Of(children) : [];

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

            var addresses = new ZnodeAddress[children.Count];
            children.CopyTo(addresses);
            foreach (ZnodeAddress address in addresses)
                waiting.Push(store.Addresses[address]);
        }

        return (znodes, bytes);
    }

    /// <summary>Returns the number of descendants of a znode.</summary>
    public static int CountBelow(this ZnodeStore store, Znode top) =>
        top.Slot == ZnodeStore.RootSlot ? store.Count - 1 : (int)store.MeasureFrom(top).Znodes - 1;
}
