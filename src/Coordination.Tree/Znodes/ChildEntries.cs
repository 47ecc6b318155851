using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Coordination.Tree.Znodes;

/// <summary>The entries of children: an open-addressed hash table.</summary>
/// <remarks>
/// An entry has the upper half of the child's path hash beside its <see cref="ZnodeAddress"/>. So a search reads a
/// znode only if it is very likely the right one, and the table grows without reading any.
/// </remarks>
internal struct ChildEntries
{
    private const int SmallestCapacity = 4;
    private const uint GoldenRatio = 0x9E3779B1; // 2^32 divided by it. This factor spreads neighbours evenly.

    /// <summary>With random hashes, an insertion hardly ever passes this many entries.</summary>
    private const int MostSteps = 1_024;

    /// <summary>An entry with an equal hash counts as this many steps, as a search reads its znode.</summary>
    private const int StepsPerEqualHash = 128;

    // The upper half of an entry is the upper half of the path hash, and the lower half is the address. That of the
    // root is 0, so 0 marks a free entry.
    private ulong[] _entries;

    // The length of the array. With it a search need not wait for the beginning of the array before it asks the memory
    // for its entry.
    private int _capacity;

    // An odd factor for the hashes. Clients delete children in the order of a listing, so the remaining ones lie side
    // by side. A smaller table with the same order would crowd them, and each further deletion would pass them all.
    private uint _spread = 1;

    private readonly bool _isPart;

    /// <param name="children">The number of children that fit before the table grows.</param>
    /// <param name="isPart">Whether it is one of the parts of a large table.</param>
    public ChildEntries(int children, bool isPart = false)
    {
        _isPart = isPart;
        _capacity = Math.Max(SmallestCapacity, (int)(children * 5L / 4) + 1);
        _entries = LastingArrays.Allocate<ulong>(_capacity, _isPart);
    }

    public int Count { get; private set; }

    /// <summary>Whether an insertion took more steps than chance explains.</summary>
    public bool IsCrowded { get; private set; }

    /// <summary>All entries; 0 for the free ones.</summary>
    public readonly ReadOnlySpan<ulong> Entries => _entries;

    /// <summary>Returns an entry. The upper half of another entry can stand for the hash.</summary>
    public static ulong EntryOf(ulong pathHash, ZnodeAddress address) => (pathHash >> 32 << 32) | address.Value;

    /// <summary>Returns an entry with the slot of its child. A free entry stays free.</summary>
    public static ulong WithSlot(ZnodeAddresses znodes, ulong entry) =>
        EntryOf(entry, ZnodeAddress.OfSlot(znodes.SlotAt(AddressIn(entry))));

    public static ZnodeAddress AddressIn(ulong entry) => new((uint)entry);

    /// <summary>Returns a child; <see cref="Znode.IsNone"/> if there is none with this name.</summary>
    public readonly Znode Find(ZnodeAddresses znodes, ulong pathHash, ReadOnlySpan<char> name)
    {
        ulong[] entries = _entries;
        uint tag = (uint)(pathHash >> 32);
        for (int i = Home(tag, _capacity); ; i = Next(i, _capacity))
        {
            ulong entry = entries[i];
            if (entry == 0)
                return default;
            if ((uint)(entry >> 32) != tag)
                continue;

            Znode candidate = znodes[AddressIn(entry)];
            candidate.FetchAhead(); // Its data too, while the names are compared.
            if (candidate.PathHash == pathHash && candidate.IsNamed(name))
                return candidate;
        }
    }

    /// <summary>Reads where a search begins, for <see cref="LookAhead"/>. The result has no meaning.</summary>
    public readonly int Touch(ulong pathHash) => (int)_entries[Home((uint)(pathHash >> 32), _capacity)];

    /// <summary>Returns a child that very likely has this hash; the root if none has. It reads no znode.</summary>
    public readonly ZnodeAddress Guess(ulong pathHash)
    {
        ulong[] entries = _entries;
        int i = Home((uint)(pathHash >> 32), entries.Length);
        while (entries[i] != 0 && entries[i] >> 32 != pathHash >> 32)
            i = Next(i, entries.Length);
        return AddressIn(entries[i]);
    }

    /// <summary>Asks the processor to fetch the place of an entry, and does not wait for it.</summary>
    public readonly unsafe void Prefetch(ulong entry)
    {
        if (!Sse.IsSupported)
            return;

        // An array begins with its type and its length, which each access checks. The usual ways to an element would
        // wait for these. The instruction is only a hint, so it does no harm if the garbage collector moves the array.
        var array = (nint*)Unsafe.As<ulong[], nint>(ref Unsafe.AsRef(in _entries));
        Sse.Prefetch0(array + 1);
        Sse.Prefetch0((ulong*)(array + 2) + Home((uint)(entry >> 32), _capacity));
    }

    /// <summary>Adds an entry. The name of its child must be new.</summary>
    public void Add(ulong entry)
    {
        MakeRoom();
        Insert(_entries, entry);
        Count++;
    }

    /// <summary>Adds a child with its entry. Returns false if there is already one with this name.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool TryAdd(ZnodeAddresses znodes, Znode child, ulong added)
    {
        MakeRoom();
        ulong[] entries = _entries;
        int i = Home((uint)(added >> 32), entries.Length);
        long steps = 0;
        for (; entries[i] != 0; i = Next(i, entries.Length))
        {
            if (entries[i] >> 32 == added >> 32 && znodes[AddressIn(entries[i])].IsNamedAs(child))
                return false;
            steps += StepsPast(entries[i], added);
        }

        IsCrowded |= steps > MostSteps;
        entries[i] = added;
        Count++;
        return true;
    }

    /// <summary>Replaces an entry, which must be in the table, by another one of the same child.</summary>
    public readonly void Replace(ulong entry, ulong next) => _entries[IndexOf(entry)] = next;

    /// <summary>Replaces all places by slots.</summary>
    public readonly void UseSlots(ZnodeAddresses znodes)
    {
        foreach (ref ulong entry in _entries.AsSpan())
            entry = WithSlot(znodes, entry);
    }

    /// <summary>Removes an entry, which must be in the table.</summary>
    public void Remove(ulong entry)
    {
        ulong[] entries = _entries;
        CloseHole(entries, IndexOf(entry));
        Count--;
        if (entries.Length <= SmallestCapacity || Count * 5 >= entries.Length)
            return;
        Resize(Math.Max(SmallestCapacity, Count * 2), unchecked(_spread * GoldenRatio));
    }

    /// <summary>Copies the addresses of all children, in no particular order.</summary>
    public readonly void CopyTo(Span<ZnodeAddress> children)
    {
        int written = 0;
        foreach (ulong entry in _entries)
        {
            if (entry != 0)
                children[written++] = AddressIn(entry);
        }
    }

    private readonly int IndexOf(ulong entry)
    {
        ulong[] entries = _entries;
        int i = Home((uint)(entry >> 32), entries.Length);
        for (; entries[i] != entry; i = Next(i, entries.Length))
        {
            if (entries[i] == 0)
                throw new InvalidOperationException("A znode is not in the table of its parent.");
        }

        return i;
    }

    // Later entries move into the free place, unless that is before the start of their search. So the table needs no
    // marks for removed entries, which would slow down searches.
    private readonly void CloseHole(ulong[] entries, int hole)
    {
        int i = hole;
        while (true)
        {
            i = Next(i, entries.Length);
            ulong entry = entries[i];
            if (entry == 0)
                break;

            int home = Home((uint)(entry >> 32), entries.Length);
            bool homeIsBehindHole = hole <= i ? home > hole && home <= i : home > hole || home <= i;
            if (homeIsBehindHole)
                continue;
            entries[hole] = entry;
            hole = i;
        }

        entries[hole] = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void MakeRoom()
    {
        // At most 4 of 5 entries are used, so searches are short and always end at a free entry.
        // A part grows in larger steps: that takes 3 % off a creation, for 2 more bytes per child.
        if ((Count + 1) * 5L > _entries.Length * 4L)
            Resize(_entries.Length + Math.Max(_isPart ? _entries.Length : _entries.Length / 2, 2), _spread);
    }

    private void Resize(int capacity, uint spread)
    {
        ulong[] entries = LastingArrays.Allocate<ulong>(capacity, _isPart);
        _spread = spread;
        foreach (ulong entry in _entries)
        {
            if (entry != 0)
                Insert(entries, entry);
        }

        (_entries, _capacity) = (entries, capacity);
    }

    private void Insert(ulong[] entries, ulong entry)
    {
        int i = Home((uint)(entry >> 32), entries.Length);
        long steps = 0;
        for (; entries[i] != 0; i = Next(i, entries.Length))
            steps += StepsPast(entries[i], entry);
        IsCrowded |= steps > MostSteps;
        entries[i] = entry;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int StepsPast(ulong other, ulong entry) => other >> 32 == entry >> 32 ? StepsPerEqualHash : 1;

    // Maps the hash to the capacity by a multiplication, so the capacity need not be a power of two.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly int Home(uint tag, int capacity) =>
        (int)(((ulong)unchecked(tag * _spread) * (uint)capacity) >> 32);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int Next(int i, int capacity) => i + 1 == capacity ? 0 : i + 1;
}
