using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>The children of a znode, which are found by their names.</summary>
/// <remarks>
/// <para>The table of a large parent has parts, and each of them grows by itself. So no creation waits until all
/// children are in a larger array. Up to a million children, no array has 85,000 bytes or more: each of these brings
/// the next collection of all garbage nearer.</para>
/// <para>Most large parents get their children in the order of their names, as a queue does. The place of a new child
/// is then in memory that was not used for long, and a creation waited for it a fifth of its time. So the child with
/// the greatest name stands apart. A greater name needs no search. The processor fetches the place of a child in the
/// background, and the child moves there when the next one comes. In a table with parts, such children move in
/// batches: see <see cref="WaitingChildren"/>.</para>
/// <para>Some names have equal hashes for every seed. Adding them would take quadratic time, also at each load of a
/// snapshot. The hash cannot change, as stored digests depend on it. So once a part is crowded, all later children go
/// into a dictionary. The runtime protects its dictionaries against such names.</para>
/// </remarks>
internal sealed class ChildTable
{
    private const int Parts = 256;

    /// <summary>At this number of children the table is divided into parts.</summary>
    private const int MostUndivided = 4_096;

    /// <summary>At this number of children the parts are united again.</summary>
    private const int FewestDivided = 1_024;

    private ChildEntries _undivided; // Not used while there are parts.
    private ChildEntries[]? _parts;
    private WaitingChildren? _waiting; // Null unless a child has waited since the table has parts.
    private Dictionary<string, int>? _overflow; // The slots by name. Null unless a part was crowded.

    // The entry of the child with the greatest name, which is in no part. If that child is removed, the
    // greatest name is unknown. The entry is then 0, and each new name needs a search, until the table is empty.
    private ulong _greatest;

    private bool _wasListed;
    private bool _hasOnlySlots; // See OnListed.

    /// <param name="children">The number of children that fit before the table grows.</param>
    public ChildTable(int children = 0)
    {
        if (children > MostUndivided)
            _parts = MakeParts(children);
        else
            _undivided = new ChildEntries(children);
    }

    public int Count { get; private set; }

    /// <summary>The number of characters of all names.</summary>
    public long NameLength { get; private set; }

    /// <summary>The number of children that are not found by their path hashes.</summary>
    public int OverflowCount => _overflow?.Count ?? 0;

    private ZnodeAddress Greatest => ChildEntries.AddressIn(_greatest);

    /// <inheritdoc cref="ChildEntries.Find" />
    public Znode Find(ZnodeAddresses znodes, ulong pathHash, ReadOnlySpan<char> name)
    {
        if (_greatest >> 32 == pathHash >> 32 && _greatest != 0 && znodes[Greatest].IsNamed(name))
            return znodes[Greatest];

        Settle();
        Znode child = PartOf(pathHash).Find(znodes, pathHash, name);
        return !child.IsNone || _overflow is null ? child : FindIn(_overflow, znodes, name);
    }

    /// <inheritdoc cref="ChildEntries.Touch" />
    public int Touch(ulong pathHash) => PartOf(pathHash).Touch(pathHash);

    /// <inheritdoc cref="ChildEntries.Guess" />
    public ZnodeAddress Guess(ulong pathHash) =>
        _greatest >> 32 == pathHash >> 32 ? Greatest : PartOf(pathHash).Guess(pathHash);

    /// <summary>Whether there is a child with this name. A name after all others needs no search.</summary>
    public bool Has(ZnodeAddresses znodes, ulong pathHash, ReadOnlySpan<char> name) =>
        (_greatest == 0 || _overflow is not null || !znodes[Greatest].IsBefore(name))
        && !Find(znodes, pathHash, name).IsNone;

    /// <summary>Adds a child that has its slot. Returns false if there is already one with this name.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool TryAdd(ZnodeAddresses znodes, Znode child)
    {
        if (!(_overflow is null ? TryAddByHash(znodes, child) : TryAddTo(_overflow, znodes, child)))
            return false;
        Count++;
        NameLength += child.NameLength;
        return true;
    }

    /// <summary>Notes the new address of a child, which must be in the table.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each replaced record.
    public void Replace(Znode child, Znode next)
    {
        if (_hasOnlySlots)
            return;
        Settle();
        ulong entry = EntryOf(child);
        if (entry == _greatest)
            _greatest = EntryOf(next);
        else if (_overflow?.ContainsKey(next.NameText) != true)
            PartOf(entry).Replace(entry, EntryOf(next));
    }

    /// <summary>Removes a child, which must be in the table.</summary>
    public void Remove(Znode child)
    {
        Settle();
        ulong entry = EntryOf(child);
        if (entry == _greatest)
            _greatest = 0;
        else if (_overflow?.Remove(child.NameText) != true)
            PartOf(entry).Remove(entry);
        Count--;
        NameLength -= child.NameLength;
        if (Count == FewestDivided && _parts is not null)
            Unite(_parts);
    }

    /// <summary>
    /// Notes a listing. From the second one on, the table has slots and no places. <see cref="ListedNames"/> needs the
    /// slots, and to read them from the records makes a listing of 100,000 children three times as slow.
    /// </summary>
    public void OnListed(ZnodeAddresses znodes)
    {
        if (_wasListed && !_hasOnlySlots)
            UseSlots(znodes);
        _wasListed = true;
    }

    /// <summary>Copies the addresses of all children, in no particular order.</summary>
    public void CopyTo(Span<ZnodeAddress> children)
    {
        Settle();
        if (_greatest != 0)
            children[Count - 1] = Greatest;
        if (_overflow is not null)
        {
            foreach (int slot in _overflow.Values)
            {
                children[0] = ZnodeAddress.OfSlot(slot);
                children = children[1..];
            }
        }

        if (_parts is null)
        {
            _undivided.CopyTo(children);
            return;
        }

        foreach (ref readonly ChildEntries part in _parts.AsSpan())
        {
            part.CopyTo(children);
            children = children[part.Count..];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong EntryOf(Znode child) =>
        ChildEntries.EntryOf(child.PathHash, _hasOnlySlots ? ZnodeAddress.OfSlot(child.Slot) : ZnodeAddress.Of(child));

    private void UseSlots(ZnodeAddresses znodes)
    {
        Settle();
        (_hasOnlySlots, _greatest) = (true, ChildEntries.WithSlot(znodes, _greatest));
        foreach (ref readonly ChildEntries part in _parts ?? new ReadOnlySpan<ChildEntries>(in _undivided))
            part.UseSlots(znodes);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Znode FindIn(Dictionary<string, int> overflow, ZnodeAddresses znodes, ReadOnlySpan<char> name) =>
        overflow.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(name, out int slot)
            ? znodes[ZnodeAddress.OfSlot(slot)]
            : default;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool TryAddTo(Dictionary<string, int> overflow, ZnodeAddresses znodes, Znode child)
    {
        string name = child.NameText;
        return Find(znodes, child.PathHash, name).IsNone && overflow.TryAdd(name, child.Slot);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryAddByHash(ZnodeAddresses znodes, Znode child)
    {
        DivideIfLarge();
        int order = _greatest != 0 ? Znode.CompareNames(child, znodes[Greatest]) : Count == 0 ? 1 : -1;
        if (order > 0)
        {
            ReplaceGreatest(EntryOf(child));
            return true;
        }

        Settle();
        ref ChildEntries part = ref PartOf(child.PathHash);
        bool isAdded = order != 0 && part.TryAdd(znodes, child, EntryOf(child));
        OverflowIfCrowded(part);
        return isAdded;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Place(ulong entry)
    {
        ref ChildEntries part = ref PartOf(entry);
        part.Add(entry);
        OverflowIfCrowded(part);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void OverflowIfCrowded(in ChildEntries part)
    {
        if (part.IsCrowded)
            _overflow ??= new(StringComparer.Ordinal);
    }

    // An entry contains the upper half of the hash too. The lower bits of that half select the part. The part finds a
    // place by the upper bits, after it has multiplied that half.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref ChildEntries PartOf(ulong pathHash)
    {
        if (_parts is null)
            return ref _undivided;
        return ref _parts[(int)(pathHash >> 32) & (Parts - 1)];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ReplaceGreatest(ulong entry)
    {
        (ulong before, _greatest) = (_greatest, entry);
        if (_parts is null)
        {
            if (before != 0)
                Place(before);
            _undivided.Prefetch(entry);
        }
        else if (before != 0)
        {
            (_waiting ??= new()).Add(before);
            if (_waiting.Count == WaitingChildren.Most)
                Insert(_waiting);
        }
    }

    /// <summary>Moves the waiting children into the parts. Only a hint may use the parts without this.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Settle()
    {
        if (_waiting is { Count: > 0 } waiting)
            Insert(waiting);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Insert(WaitingChildren waiting)
    {
        ReadOnlySpan<ulong> entries = waiting.TakeAll();
        int read = 0;
        foreach (ulong entry in entries)
            read += Touch(entry);
        waiting.Read += read;
        foreach (ulong entry in entries)
            Place(entry);
    }

    private void DivideIfLarge()
    {
        if (Count != MostUndivided || _parts is not null)
            return;
        ChildEntries all = _undivided;
        _undivided = default;
        _parts = MakeParts(Count + (Count / 2));
        Take(all);
    }

    private void Unite(ChildEntries[] parts)
    {
        _undivided = new ChildEntries(Count);
        (_parts, _waiting) = (null, null);
        foreach (ref readonly ChildEntries part in parts.AsSpan())
            Take(part);
    }

    private void Take(in ChildEntries others)
    {
        foreach (ulong entry in others.Entries)
        {
            if (entry != 0)
                Place(entry);
        }
    }

    private static ChildEntries[] MakeParts(int children)
    {
        // An eighth more than the average, so that hardly any part has to grow.
        int each = children / Parts * 9 / 8;
        var parts = new ChildEntries[Parts];
        foreach (ref ChildEntries part in parts.AsSpan())
            part = new ChildEntries(each, isPart: true);
        return parts;
    }
}
