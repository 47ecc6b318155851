using System.Numerics;
using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>Looks ahead from the root, for znodes that the <see cref="PathCache"/> lacks.</summary>
/// <remarks>
/// In a large tree a search waits for memory several times, and each read needs the one before. This class takes one
/// step for several paths before it takes the next step. These reads are independent, so the processor waits for them
/// together. It compares no names: a wrong guess only fetches the wrong znode.
/// </remarks>
/// <param name="slots">The znodes.</param>
/// <param name="znodes">The same by their addresses.</param>
/// <param name="found">The cache in which each search looks first.</param>
internal sealed class LookAhead(ZnodeSlots slots, ZnodeAddresses znodes, PathCache found) : ILookAhead
{
    /// <summary>A smaller tree stays in the processor's caches.</summary>
    public const int FewestSlots = 1 << 15;

    /// <summary>The number of paths that go in step.</summary>
    public const int MostPaths = 32;

    /// <summary>The number of names of a path that are followed.</summary>
    public const int MostNames = 8;

    /// <summary>The number of the last 32 searches that may miss the cache without looking ahead.</summary>
    private const int MostMisses = 16;

    /// <summary>The same for a cache that a search waits for. A hit saves about three such waits.</summary>
    private const int MostMissesOfWarm = 24;

    /// <summary>
    /// One in this many searches uses a cold cache, to find znodes that become hot. Gets at random are a sixth faster
    /// than if every search used it. The number is prime, so that few patterns of requests hide their hot znodes.
    /// </summary>
    public const uint SearchesPerSample = 7;

    private Search[]? _searches; // Null until it is needed.
    private int _count;
    private uint _sinceSample;

    // One bit for each of the last searches of the tree: 1 if the cache did not have its znode.
    private uint _misses;

    // The sum of what was read. Without it the compiler would leave the reads out.
    private int _read;

    /// <summary>Whether looking ahead is likely to save more than it costs. Any thread may ask.</summary>
    public bool IsWorthwhile => slots.Length >= FewestSlots && BitOperations.PopCount(_misses) > MostMisses;

    /// <summary>Whether the cache so seldom has a znode that a search should not wait for it.</summary>
    public bool IsCacheCold => BitOperations.PopCount(_misses) > MostMissesOfWarm && slots.Length >= FewestSlots;

    /// <summary>The number of paths so far that have led to a znode, as far as their names were followed.</summary>
    public long Arrivals { get; private set; }

    /// <summary>The number of searches so far. It wraps around.</summary>
    public uint Searches { get; private set; }

    /// <summary>Counts a search of the tree.</summary>
    public void CountSearch(bool isCached) =>
        (_misses, Searches) = ((_misses << 1) | (isCached ? 0u : 1u), unchecked(Searches + 1));

    /// <summary>Decides whether the next search uses a cold cache. The others leave it alone.</summary>
    public bool TakeSample() => (_sinceSample = (_sinceSample + 1) % SearchesPerSample) == 0;

    public void Add(ReadOnlySpan<char> path)
    {
        if (path is not ['/', _, ..])
            return;

        ref Search search = ref (_searches ??= new Search[MostPaths])[_count];
        (search.Reached, search.Names) = (ZnodeAddress.Root, 0);
        ulong hash = slots[ZnodeStore.RootSlot].PathHash;
        foreach (ReadOnlySpan<char> name in new ZPathSegments(path))
        {
            hash = PathHash.Child(hash, name);
            if (search.Names < MostNames)
                search.Hashes[search.Names++] = hash;
        }

        search.Whole = hash;
        if (++_count == MostPaths)
            Fetch();
    }

    public void Fetch()
    {
        Span<Search> going = _searches.AsSpan(0, _count);
        _count = 0;
        int read = 0;
        foreach (ref Search search in going)
            read += found.Touch(search.Whole);
        for (int level = 0; !going.IsEmpty; level++)
        {
            foreach (ref Search search in going)
                read += znodes[search.Reached].Children?.Touch(search.Hashes[level]) ?? 0;
            foreach (ref Search search in going)
                search.Reached = znodes[search.Reached].Children?.Guess(search.Hashes[level]) ?? ZnodeAddress.Root;
            foreach (ref Search search in going)
                read += znodes[search.Reached].Segment;
            foreach (ref Search search in going)
                read += znodes[search.Reached].Touch();
            going = KeepGoing(going, level + 1);
        }

        _read += read;
    }

    private Span<Search> KeepGoing(Span<Search> searches, int names)
    {
        int count = searches.Length;
        for (int i = count - 1; i >= 0; i--)
        {
            bool isLost = searches[i].Reached == ZnodeAddress.Root;
            if (!isLost && searches[i].Names > names)
                continue;
            Arrivals += isLost ? 0 : 1;
            if (i != --count)
                searches[i] = searches[count];
        }

        return searches[..count];
    }

    private struct Search
    {
        public Hashes Hashes; // Of the path up to each name.
        public ulong Whole;
        public int Names;
        public ZnodeAddress Reached; // After a step, the root means that no child was found.
    }

    [InlineArray(MostNames)]
    private struct Hashes
    {
        private ulong _first;
    }
}
