using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>The storage of znodes: a table of slots in pages, so growing copies no znodes.</summary>
/// <remarks>
/// A capture shares the pages. The first write to a shared page replaces it by a copy, so the captured one never
/// changes.
/// </remarks>
internal sealed class ZnodeSlots
{
    private const int PageBits = 9; // A page has 8 KiB, which the first write after a capture copies.
    private const int PageSize = 1 << PageBits;

    private static readonly Znode[] EmptyPage = new Znode[PageSize];

    // Pages after the highest slot that was ever used are null.
    private Znode[][] _pages = [];
    private bool[] _shared = [];
    private int[] _free = [];
    private int _freeCount;

    /// <summary>The number of slots, including free ones.</summary>
    public int Length { get; private set; }

    /// <summary>The number of captures so far.</summary>
    public int Captures { get; private set; }

    /// <summary>Returns the znode in a slot; <see cref="Znode.IsNone"/> if it is free.</summary>
    public Znode this[int slot]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _pages[slot >> PageBits][slot & (PageSize - 1)];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Take(Znode znode)
    {
        int slot = _freeCount > 0 ? _free[--_freeCount] : Extend();
        znode.AssignSlot(slot);
        Put(slot, znode);
        return slot;
    }

    public void Replace(int slot, Znode znode) => Put(slot, znode);

    /// <summary>Frees a slot. The next new znode gets this slot.</summary>
    public void Free(int slot)
    {
        Put(slot, default);
        if (_freeCount == _free.Length)
            Array.Resize(ref _free, Math.Max(16, _free.Length * 2));
        _free[_freeCount++] = slot;
    }

    /// <summary>Returns the current pages, which never change after that.</summary>
    public Znode[][] Capture()
    {
        Captures++;
        _shared.AsSpan().Fill(true);
        return _pages.AsSpan(0, (Length + PageSize - 1) >> PageBits).ToArray();
    }

    /// <summary>Returns the znode in a slot of captured pages.</summary>
    public static Znode Look(Znode[][] pages, int slot) => pages[slot >> PageBits][slot & (PageSize - 1)];

    /// <summary>Returns one of the captured pages, or one of free slots if there are fewer. Do not change it.</summary>
    public static Znode[] PageOrEmpty(Znode[][] pages, int page) => page < pages.Length ? pages[page] : EmptyPage;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Put(int slot, Znode znode)
    {
        int page = slot >> PageBits;
        if (_shared[page])
        {
            _pages[page] = _pages[page].AsSpan().ToArray();
            _shared[page] = false;
        }

        _pages[page][slot & (PageSize - 1)] = znode;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Extend()
    {
        int page = Length >> PageBits;
        if (page == _pages.Length)
        {
            Array.Resize(ref _pages, Math.Max(4, page * 2));
            Array.Resize(ref _shared, _pages.Length);
        }

        _pages[page] ??= LastingArrays.Allocate<Znode>(PageSize, isOfManyZnodes: page >= 16);
        return Length++;
    }
}
