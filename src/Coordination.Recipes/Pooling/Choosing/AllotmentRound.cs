using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;

namespace Coordination.Recipes.Pooling.Choosing;

/// <summary>
/// Decides a number of wishes together, in fair order. Each decision is entered in the book at once, so that the next
/// one counts with it. All of them are written by one transaction. If that fails, <see cref="Undo"/> takes them back.
/// </summary>
/// <param name="book">The pool as far as it is known.</param>
/// <param name="settled">The change up to which everything is known.</param>
internal sealed class AllotmentRound(PoolBook book, Zxid settled)
{
    /// <summary>
    /// How many slices a transaction writes and ends before the rest waits for the next one. So it stays far below 1
    /// MiB, the limit of most servers.
    /// </summary>
    public const int MostWritten = 400;

    /// <summary>
    /// The bytes of data after which the rest waits too. Slices may have many resources with long names.
    /// </summary>
    public const int MostBytes = 1 << 18;

    // To find a host for one of them costs a look at all hosts, in every round.
    private const int MostTriedToReserve = 8;

    // For each of them all wishes are looked at.
    private const int MostCompared = 16;

    private readonly List<Allotment> _allotments = [];
    private readonly List<Allotment> _written = [];
    private readonly HopelessEvictions _hopeless = new();
    private bool _isBlurred;
    private int _triedToReserve;
    private int _comparedCount;
    private int _endedCount;
    private int _writtenBytes;

    // What is granted meanwhile has at least the priority of all wishes that follow, so it never ends for them.
    private int? _leastPriority;

    /// <summary>The answers, in the order in which they were decided.</summary>
    public IReadOnlyList<Allotment> Allotments => _allotments;

    /// <summary>The answers that have to be written.</summary>
    public IReadOnlyList<Allotment> Written => _written;

    /// <summary>Whether wishes are left over, because one transaction cannot write more.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>The host that is kept for one waiting claim, and that claim; see <see cref="RoomReservation"/>.
    /// </summary>
    public (HostAccount Host, ZPath For)? Reserved { get; set; }

    /// <summary>Whether a host may be kept for the first claim without room.</summary>
    public bool MayReserve { get; init; }

    public void Decide(IEnumerable<Wish> wishes)
    {
        var order = new FairOrder(book, wishes);
        while (order.Next() is { } wish)
        {
            if (_written.Count + _endedCount >= MostWritten || _writtenBytes >= MostBytes)
            {
                IsCutShort = true;
                return;
            }

            if (wish.Slice.IsInTree && book.FindSlice(wish.Path) is null)
                continue; // The slice has just made room for a more important one.
            ClaimRefusal refusal = TryGrant(wish);
            if (refusal != ClaimRefusal.None)
                Refuse(wish, refusal);
            if (refusal == ClaimRefusal.Capacity)
                PassOverLarger(wish, order);
        }
    }

    /// <summary>Takes the decisions back: the transaction has failed.</summary>
    public void Undo()
    {
        for (int i = _written.Count - 1; i >= 0; i--)
        {
            Allotment undone = _written[i];
            book.Put(undone.Wish.Path, undone.Before);
            foreach (SliceEntry victim in undone.Place?.Victims ?? [])
                book.Put(victim.Path, victim);
        }
    }

    /// <summary>
    /// If a claim has found no room, the others that need at least as much wait on without a look at the hosts. There
    /// may be a hundred thousand of them, and each release of a slice would cost the time to sort them all.
    /// </summary>
    private void PassOverLarger(Wish refused, FairOrder order)
    {
        // A claim that does not wait tells nothing: the first one that waits may have a host kept for it.
        bool tellsOfOthers = !refused.IsOnce && refused.Slice.Record.Host is null
            && refused.Ask.Labels is not { Count: > 0 };
        if (tellsOfOthers && _comparedCount++ < MostCompared)
            order.Remove(other => TryPassOver(other, refused));
    }

    private bool TryPassOver(Wish wish, Wish refused)
    {
        bool isHopeless = !wish.IsOnce && wish.Slice.Record.Host is null && wish.Ask.Preempt != true
            && wish.Ask.Tolerates is not { Count: > 0 } && wish.Wanted.Covers(refused.Wanted)
            && Reserved?.For != wish.Path && !wish.Slice.IsDenied
            && book.FindTenant(wish.Slice.Record.Tenant) is { Exists: true };
        if (isHopeless)
            wish.Slice.IsTried = true;
        return isHopeless;
    }

    /// <summary>
    /// Returns the reason if the wish cannot be granted. <see cref="ClaimRefusal.Conflict"/>: another process changes
    /// the pool at this moment, and the answer is known a little later.
    /// </summary>
    private ClaimRefusal TryGrant(Wish wish)
    {
        SliceEntry slice = wish.Slice;
        if (slice.IsDenied || book.FindTenant(slice.Record.Tenant) is not { Exists: true } tenant)
            return ClaimRefusal.Tenant;
        if (!IsSettled(tenant))
            return ClaimRefusal.Conflict;
        if (tenant.IsLimited && !tenant.Allows(slice, wish.Wanted))
            return ClaimRefusal.Quota;

        _isBlurred = false;
        Eviction? place = slice.Record.Host is { } host ? FindRoomOn(host, wish) : FindPlace(wish);
        if (place is null)
            return _isBlurred ? ClaimRefusal.Conflict : ClaimRefusal.Capacity;
        Grant(wish, place, tenant);
        return ClaimRefusal.None;
    }

    private Eviction? FindPlace(Wish wish)
    {
        if (HostChoice.Find(book, wish, host => Suits(host, wish)) is { } host)
            return new Eviction(host, []);
        if (wish.Ask.Preempt != true || (_hopeless.Covers(wish) && Reserved?.For != wish.Path))
            return null;
        _leastPriority ??= book.Slices.Where(static slice => slice.Record.Host is not null)
            .Min(static slice => (int?)slice.Priority) ?? 0;
        Eviction? found = Eviction.Find(book, wish, _leastPriority.Value, host => Suits(host, wish));
        if (found is null && !_isBlurred)
            _hopeless.Add(wish);
        return found;
    }

    // A slice that is there grows where it is.
    private Eviction? FindRoomOn(string name, Wish wish)
    {
        if (book.FindHost(name) is not { } host || !host.Counts(wish.Slice))
            return null;
        bool isOpen = IsSettled(host) && !host.IsChanging;
        _isBlurred |= !isOpen;
        return isOpen && host.Allows(wish.Slice, wish.Wanted) ? new Eviction(host, []) : null;
    }

    private bool Suits(HostAccount host, Wish wish)
    {
        _isBlurred |= host.IsChanging;
        if (!Matches(host, wish) || (Reserved?.Host == host && Reserved?.For != wish.Path && IsBehindReserved(wish)))
            return false;
        _isBlurred |= !IsSettled(host);
        return IsSettled(host);
    }

    // Among equal priorities the tenants' shares do not count here: a tenant of small claims may always have the least.
    private bool IsBehindReserved(Wish wish) =>
        Reserved is { } reserved && book.FindSlice(reserved.For)?.Priority >= wish.Slice.Priority;

    private static bool Matches(HostAccount host, Wish wish)
    {
        IReadOnlyDictionary<string, string> labels = host.Offer.Labels ?? [];
        return !host.IsBarred && (wish.Ask.Labels ?? []).All(
                wanted => labels.TryGetValue(wanted.Key, out string? value) && value == wanted.Value)
            && (host.Offer.Taints ?? []).All(taint => wish.Ask.Tolerates?.Contains(taint) == true);
    }

    private bool IsSettled(Account account) =>
        account.IsSettled(settled) || PlantedBugs.IsOn(PlantedRecipeBugs.TrustsWhatItHasNotRead);

    private void Grant(Wish wish, Eviction place, TenantAccount tenant)
    {
        string[] preempted = [.. place.Victims.Select(static victim => PoolPaths.IdOf(victim.Path))];
        SliceRecord record = wish.Slice.Record.Copy();
        record.Take(wish.Wanted);
        record.Host = place.Host.Name;
        record.HostSince = place.Host.Since.Value;
        record.TenantSince = tenant.Since.Value;
        record.Preempted = preempted.Length == 0 ? null : preempted;
        foreach (SliceEntry victim in place.Victims)
            book.Put(victim.Path, null);
        _endedCount += place.Victims.Count;
        if (Reserved?.For == wish.Path)
        {
            Reserved = null;
            book.HasFreed = true; // What is left of the host is open to all.
        }

        Write(wish, ClaimRefusal.None, record, place, tenant);
    }

    private void Refuse(Wish wish, ClaimRefusal refusal)
    {
        bool isFinal = refusal != ClaimRefusal.Conflict;
        if (wish.IsDirect)
        {
            _allotments.Add(new Allotment(wish, refusal, Before: null, After: null, Place: null, Tenant: null));
        }
        else if (isFinal && (wish.IsOnce || refusal == ClaimRefusal.Tenant))
        {
            SliceRecord record = wish.Slice.Record.Copy();
            record.Refused = refusal.ToString();
            record.Denied = wish.Slice.IsDenied ? true : null;
            Write(wish, refusal, record, place: null, tenant: null);
        }
        else
        {
            wish.Slice.IsTried = isFinal;
            if (refusal == ClaimRefusal.Capacity && MayReserve && !IsBehindReserved(wish)
                && wish.Slice.Record.Host is null && _triedToReserve++ < MostTriedToReserve
                && HostChoice.Nearest(book, wish, host => Matches(host, wish)) is { } nearest)
            {
                book.HasFreed |= Reserved is not null; // The host that was kept so far may be open to all now.
                Reserved = (nearest, wish.Path);
            }
        }
    }

    private void Write(
        Wish wish, ClaimRefusal refusal, SliceRecord record, Eviction? place, TenantAccount? tenant)
    {
        record.Ask = null;
        if (refusal == ClaimRefusal.None)
            record.Refused = null;
        SliceEntry? before = book.FindSlice(wish.Path);
        SliceEntry after = wish.Slice.With(record);
        book.Put(wish.Path, after);
        byte[] data = PoolCodec.Write(record);
        _writtenBytes += data.Length;
        var allotment = new Allotment(wish, refusal, before, after, place, tenant, data);
        _allotments.Add(allotment);
        _written.Add(allotment);
    }
}
