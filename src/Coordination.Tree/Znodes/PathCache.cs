using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>A cache of recently used znodes by the hashes of their paths. It does not change any result.</summary>
/// <remarks>
/// <para>A search from the root reads about six objects at each level, which are scattered over the heap. An entry of
/// this cache refers to the record directly.</para>
/// <para>The hash of a path determines its only possible entry. An entry always has a used slot and the current znode
/// in it. The path of a znode never changes while it has its slot. So a change of a slot updates the entry by the
/// znode's hash.</para>
/// </remarks>
internal sealed class PathCache
{
    private const int LeastEntries = 64;

    /// <summary>2 MB.</summary>
    private const int MostEntries = 1 << 16;

    /// <summary>With this many, about nine of ten reads of a small tree find their znode here.</summary>
    private const int EntriesPerZnode = 4;

    private static readonly byte[] KeepNextCopy = [];

    private Entry[] _entries = new Entry[LeastEntries];

    /// <summary>
    /// Returns a znode whose path very likely has this hash, with its slot; null if the cache has none. Different paths
    /// can have the same hash, so compare the path.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Znode? Find(ulong pathHash, out int slot)
    {
        ref Entry entry = ref EntryOf(pathHash);
        slot = entry.Slot;
        return entry.Tag == TagOf(pathHash) && !entry.Znode.IsNone ? entry.Znode : null;
    }

    /// <summary>Adds a znode after a search.</summary>
    public void Add(Znode znode, int slot)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        entry = new Entry(znode, slot, TagOf(znode.PathHash), Copy: entry.Znode.IsNone ? KeepNextCopy : null);
    }

    /// <summary>Returns a copy of a znode's data. A znode that is read again and again is not copied anew.</summary>
    /// <remarks>
    /// If the znode has displaced another one, only its second copy is kept. Otherwise reads from all over a large tree
    /// would make most copies survive a garbage collection.
    /// </remarks>
    public byte[] CopyDataOf(Znode znode)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        bool isCached = !entry.Znode.IsNone && entry.Slot == znode.Slot;
        if (isCached && entry.Copy is { Length: > 0 } kept)
            return kept;

        byte[] copy = znode.DataSpan.ToArray();
        if (isCached)
            entry.Copy = entry.Copy is null ? KeepNextCopy : copy;
        return copy;
    }

    /// <summary>Updates the entry of a znode after its record was replaced.</summary>
    public void Replace(int slot, Znode next)
    {
        ref Entry entry = ref EntryOf(next.PathHash);
        if (entry.Slot == slot && !entry.Znode.IsNone)
            entry = entry with { Znode = next, Copy = null };
    }

    /// <summary>Removes the entry of a znode that leaves its slot.</summary>
    public void Remove(int slot, Znode znode)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        if (entry.Slot == slot)
            entry = default;
    }

    /// <summary>Grows with the tree, so that a small tree has a small cache, and reads allocate nothing.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void MakeRoomFor(int znodes)
    {
        if (znodes > _entries.Length / EntriesPerZnode && _entries.Length < MostEntries)
            _entries = new Entry[2 * _entries.Length];
    }

    // The lower half of the hash selects the entry.
    private static uint TagOf(ulong pathHash) => (uint)(pathHash >> 32);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Entry EntryOf(ulong pathHash) => ref _entries[(int)pathHash & (_entries.Length - 1)];

    private record struct Entry(Znode Znode, int Slot, uint Tag, byte[]? Copy);
}
