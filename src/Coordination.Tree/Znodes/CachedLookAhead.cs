namespace Coordination.Tree.Znodes;

/// <summary>Like <see cref="LookAhead"/>, for znodes that the <see cref="PathCache"/> has.</summary>
/// <remarks>
/// The bytes that pass through a log push even a few hot znodes out of the processor's caches. With 1,000 of them, a
/// replica applies a set in a quarter less time for this class.
/// </remarks>
/// <param name="slots">The znodes.</param>
/// <param name="found">The cache in which each search looks first.</param>
internal sealed class CachedLookAhead(ZnodeSlots slots, PathCache found)
{
    private readonly ulong[] _hashes = new ulong[LookAhead.MostPaths];
    private int _count;

    // The sum of what was read. Without it the compiler would leave the reads out.
    private int _read;

    /// <summary>The number of paths so far for which the cache had a znode.</summary>
    public long Arrivals { get; private set; }

    /// <summary>Adds a path. Call <see cref="Fetch"/> after the last one.</summary>
    public void Add(ZPath path)
    {
        ulong hash = PathHash.Of(slots[ZnodeStore.RootSlot].PathHash, path.Value);
        found.FetchAhead(hash);
        _hashes[_count++] = hash;
        if (_count == _hashes.Length)
            Fetch();
    }

    /// <summary>Reads what the searches for the added paths will read.</summary>
    public void Fetch()
    {
        int read = 0;
        foreach (ulong hash in _hashes.AsSpan(0, _count))
        {
            if (found.Find(hash, out _, out string? hotPath) is not { IsNone: false } znode)
                continue;
            read += znode.Touch() + (hotPath is [.., var last] ? last : 0);
            Arrivals++;
        }

        (_count, _read) = (0, _read + read);
    }
}
