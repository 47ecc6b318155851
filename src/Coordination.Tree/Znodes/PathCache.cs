using System.Runtime.CompilerServices;
using Coordination.Requests;

namespace Coordination.Tree.Znodes;

/// <summary>A cache of recently used znodes by the hashes of their paths. It does not change any result.</summary>
/// <remarks>
/// <para>A search from the root reads about six objects at each level, which are scattered over the heap. An entry of
/// this cache refers to the record directly.</para>
/// <para>The hash of a path determines a pair of entries and a tag. The used entries of a pair have different tags. A
/// used entry always has a used slot and the current znode in it. The path of a znode never changes while it has its
/// slot. So a change of a slot updates the entry by the znode's hash.</para>
/// <para>The entry of a hot znode also keeps its path and the answer to a get. A search then reads none of the
/// ancestors, and a get copies nothing. Other entries keep no young object, or reads from all over a large tree would
/// make the garbage collector move most of their answers.</para>
/// </remarks>
internal sealed class PathCache
{
    /// <summary>A znode with a longer path never becomes hot. This limits the memory of the paths.</summary>
    public const int LongestHotPath = 256;

    private const int LeastEntries = 64;

    /// <summary>2.5 MB. The kept paths and answers add up to 70 MB, if all are as long as they can be.</summary>
    private const int MostEntries = 1 << 16;

    /// <summary>With this many, 99 of 100 znodes of a small tree have an entry of their own.</summary>
    private const int EntriesPerZnode = 16;

    /// <summary>A znode that has displaced another one is hot from this use on. Others are hot at once.</summary>
    private const int UsesUntilHot = 4;

    private Entry[] _entries = new Entry[LeastEntries];

    /// <summary>
    /// Returns a znode whose path very likely has this hash, with its slot. After a miss, the result is the default
    /// value. Different paths can have the same hash, so compare the path.
    /// </summary>
    /// <param name="pathHash">The hash.</param>
    /// <param name="slot">The slot of the znode.</param>
    /// <param name="hotPath">The path of the znode; null if it is not hot.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Znode Find(ulong pathHash, out int slot, out string? hotPath)
    {
        ref Entry entry = ref EntryOf(pathHash);
        (slot, hotPath) = (entry.Slot, entry.Path);
        return entry.Tag == TagOf(pathHash) ? entry.Znode : default;
    }

    /// <summary>Reads the entries of a path, for <see cref="LookAhead"/>. The result has no meaning.</summary>
    public int Touch(ulong pathHash) =>
        _entries[PairOf(pathHash)].Tag + _entries[PairOf(pathHash) + 1].Znode.Segment;

    /// <summary>Fetches the entries of a path, and does not wait for them.</summary>
    public void FetchAhead(ulong pathHash)
    {
        ref Entry first = ref _entries[PairOf(pathHash)];
        Prefetch.Line(ref first, linesAfter: 0);
        Prefetch.Line(ref first, linesAfter: 1);
    }

    /// <summary>
    /// Adds a znode after a search. It replaces an entry with the same tag, or else the older entry of a full pair.
    /// </summary>
    public void Add(Znode znode, int slot)
    {
        ushort tag = TagOf(znode.PathHash);
        ref Entry first = ref _entries[PairOf(znode.PathHash)];
        ref Entry second = ref _entries[PairOf(znode.PathHash) + 1];
        bool dropsSecond = second.Tag == tag || (first.Tag != tag && !first.Znode.IsNone);
        sbyte usesLeft = (sbyte)((dropsSecond ? second.Znode : first.Znode).IsNone ? 1 : UsesUntilHot);
        if (dropsSecond)
            second = first;
        first = new Entry { Znode = znode, Slot = slot, Tag = tag, UsesLeft = usesLeft };
    }

    /// <summary>Counts a use of the znode that was just found or added, and that is not hot.</summary>
    /// <param name="znode">The znode.</param>
    /// <param name="path">Its path.</param>
    /// <param name="text">The path as a string. Without it, one is allocated when the znode becomes hot.</param>
    public void CountUse(Znode znode, ReadOnlySpan<char> path, string? text)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        if (path.Length <= LongestHotPath && --entry.UsesLeft == 0)
            entry.Path = text ?? path.ToString();
    }

    /// <summary>Returns the path of a znode; null if it is not hot.</summary>
    public string? FindHotPath(Znode znode)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        return entry.Slot == znode.Slot ? entry.Path : null;
    }

    /// <summary>Returns the kept answer to a get of a znode; null if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public GetDataResponse? FindAnswer(Znode znode)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        return entry.Slot == znode.Slot ? entry.Answer : null;
    }

    /// <summary>
    /// Returns the kept answer for a path, if everybody may have it; otherwise null. It does not read the record.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public GetDataResponse? FindOpenAnswer(ulong pathHash, string path)
    {
        ref Entry entry = ref EntryOf(pathHash);
        return entry.IsOpen && entry.Tag == TagOf(pathHash) && entry.Path == path ? entry.Answer : null;
    }

    /// <summary>Keeps the answer to a get until the record changes, if the znode is hot.</summary>
    /// <param name="znode">The znode.</param>
    /// <param name="answer">The answer.</param>
    /// <param name="isOpen">Whether everybody may read the znode.</param>
    public void KeepAnswer(Znode znode, GetDataResponse answer, bool isOpen)
    {
        // The stat of a parent changes without a new record.
        ref Entry entry = ref EntryOf(znode.PathHash);
        if (entry.Path is not null && entry.Slot == znode.Slot && znode.Children is null)
            (entry.Answer, entry.IsOpen) = (answer, isOpen);
    }

    /// <summary>Forgets the kept answer of a znode. Call it after a set in place.</summary>
    public void ForgetAnswer(in ZnodeHeader znode)
    {
        ref Entry entry = ref EntryOf(znode.PathHash);
        if (entry.Slot == znode.Slot)
            entry.Answer = null;
    }

    /// <summary>Updates the entry of a znode after its record was replaced.</summary>
    public void Replace(int slot, Znode next)
    {
        ref Entry entry = ref EntryOf(next.PathHash);
        if (entry.Slot == slot && !entry.Znode.IsNone)
            (entry.Znode, entry.Answer) = (next, null);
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

    // The lower half of the hash selects the pair. Only a free entry has the tag 0.
    private static ushort TagOf(ulong pathHash) => (ushort)((pathHash >> 32) | 0x8000);

    // Without pairs, 15 of 1,000 hot znodes displace each other, and take a tenth of the time of all gets.
    private int PairOf(ulong pathHash) => (int)pathHash & (_entries.Length - 2);

    // If neither has the tag, the result is free or belongs to another znode.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Entry EntryOf(ulong pathHash)
    {
        ref Entry first = ref _entries[PairOf(pathHash)];
        return ref first.Tag == TagOf(pathHash) ? ref first : ref _entries[PairOf(pathHash) + 1];
    }

    private struct Entry
    {
        public Znode Znode;
        public int Slot;
        public ushort Tag;
        public sbyte UsesLeft;
        public bool IsOpen; // Whether everybody may have the answer.
        public string? Path;
        public GetDataResponse? Answer;
    }
}
