using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Snapshots;
using Coordination.Requests;

namespace Coordination.Recipes.Caching;

/// <summary>
/// Makes states of the tree out of events, which tell what has changed, and reads, which tell the new state. It is the
/// decision beside the loop of <see cref="ZnodeCache"/>.
/// </summary>
/// <remarks>
/// The two come at different moments. A read after an event may show a later change, whose transaction has changed
/// other znodes too. So events are kept until there is a point among them at which the state of every changed znode is
/// known. A point is where the stream tells that all events of a change have come. A reading belongs to the event with
/// the same zxid or, if the server tells none, to the last event before the read was sent. If znodes change faster than
/// they can be read one after the other, all pending ones are read again together, as the server answers those out of
/// one state. If that does not help either, the state is mixed for a while: see <see cref="MixedPoint"/>.
/// </remarks>
internal sealed class CacheFold(CacheRange range, bool keepsData)
{
    /// <summary>The most events that are kept; with more it is cheaper to read the tree again.</summary>
    public const int MostEvents = 1_000_000;

    // After so many points that could not be shown, all pending znodes are read together.
    private const int MostMissed = 3;

    // After so many points an older state of a znode will do, if no zxid tells which state it is.
    private const int MostStarved = 30;

    // A search plays all events. With a long backlog of unread znodes, a failed one is repeated only after several
    // answers. Their number divides MostStarved and MostUnmixed, so the last search before each of these takes place.
    private const int LongBacklog = 1_024;
    private const int AnswersPerSearch = 10;

    private readonly Dictionary<string, ChangedZnode> _changed = new(StringComparer.Ordinal);
    private readonly Queue<ChangedZnode> _dirty = new();
    private readonly List<ChangedZnode.Event> _events = [];
    private CacheListing? _listing;
    private ZnodeTable? _base;
    private Zxid _anchor;
    private long _position;
    private int _pointCount;
    private int _missedCount;
    private bool _isFresh;
    private bool _takesOlder;
    private bool _wantsSync;

    // The change up to which the stream has told everything, and the one up to which it must have before the listing
    // counts: only an event tells of a znode that was deleted meanwhile.
    private Zxid _toldTo;
    private Zxid? _syncedTo;

    // The last event and the last change that a mixed state has taken early.
    private long _earlyPosition;
    private Zxid _earlyZxid;

    /// <summary>The failed attempts between two searches for a mixed state.</summary>
    public int MostUnmixed { get; init; } = MostStarved + 10;

    /// <summary>Whether <see cref="Shown"/> has some changes after <see cref="Zxid"/> too.</summary>
    public bool IsMixed { get; private set; }

    /// <summary>The newest state that is completely known, or mixed; null until there is one.</summary>
    public ZnodeTable? Shown { get; private set; }

    /// <summary>The last change that <see cref="Shown"/> shows.</summary>
    public Zxid Zxid { get; private set; }

    /// <summary>The error with which the server refuses to read the root; null if it does not.</summary>
    public ErrorCode? Refusal { get; private set; }

    /// <summary>Whether the whole tree is being read, as at the start. Else events are followed.</summary>
    public bool IsListing => _listing is not null;

    /// <summary>The number of znodes, as far as is known.</summary>
    public int Count => _listing?.Count ?? _base?.Count ?? 0;

    /// <summary>The bytes of their data.</summary>
    public long DataBytes => _listing?.DataBytes ?? _base?.DataBytes ?? 0;

    private bool IsAnchored => _listing is not null || _base is not null;

    /// <summary>Takes an event of the stream.</summary>
    public void Add(WatchEvent change)
    {
        _position++;
        if (change.Type == WatchEventType.Armed || (change.Type == WatchEventType.Progress && !IsAnchored))
            Begin(change.Zxid ?? Zxid.None);
        else if (change.Type == WatchEventType.Progress)
            AddPoint(change.Zxid ?? Zxid.None);
        else if (change.Coalesced || _events.Count == MostEvents)
            Restart();
        else if (change.Type != WatchEventType.NodeChildrenChanged && IsAnchored && range.Holds(change.Path))
            AddChange(change);
    }

    /// <summary>Returns the next batch to read; null if there is none.</summary>
    public CacheBatch? Next(int most)
    {
        if (_wantsSync && _listing is null or { IsOver: true })
        {
            _wantsSync = false;
            return new CacheBatch([], _position, _listing);
        }

        if (_listing is { } listing)
        {
            IReadOnlyList<IRequest> unread = listing.Take(Math.Min(most, ReadBatch.Size));
            return unread.Count > 0 ? new CacheBatch(unread, _position, listing) : null;
        }

        if (_missedCount > MostMissed && _dirty.Count > 0 && _changed.Count <= most)
        {
            foreach (ChangedZnode znode in _changed.Values)
                MarkDirty(znode);
        }

        var requests = new List<IRequest>();
        long bytes = 0;
        while (requests.Count < most && bytes < ReadBatch.Bytes && _dirty.TryDequeue(out ChangedZnode? znode))
        {
            znode.IsDirty = false;
            if (_changed.TryGetValue(znode.Path.Value, out ChangedZnode? current) && current == znode)
            {
                requests.Add(new GetDataRequest(znode.Path));
                bytes += _base?.Find(znode.Path)?.Stat.DataLength ?? ReadBatch.MostZnodeBytes;
            }
        }

        return requests.Count > 0 ? new CacheBatch(requests, _position, Listing: null) : null;
    }

    /// <summary>Takes the answer to a batch.</summary>
    public void Take(CacheBatch.Answer answer)
    {
        (CacheBatch batch, IReadOnlyList<OperationResult> results, Zxid? syncedTo) = answer;
        if (batch.Listing is { } listing && listing != _listing)
            return; // It belongs to a listing that was given up.
        if (syncedTo is null)
            batch.Listing?.Close();
        else if (batch.Listing is not null)
            _syncedTo = syncedTo;
        for (int i = 0; i < results.Count && IsAnchored; i++)
        {
            if (batch.Requests[i] is GetDataRequest read)
                TakeZnode(read.Path, results[i], batch);
            else if (batch.Requests[i] is GetChildrenRequest { Path: var parent }
                && results[i].Body is GetChildrenResponse children)
                batch.Listing?.AddChildren(parent, children.Children);
        }
    }

    /// <summary>
    /// Shows the newest state that is completely known; false if that is shown already. After the whole tree was read
    /// again, its state is shown again even if nothing has changed.
    /// </summary>
    /// <param name="expectsAnswers">Whether another call is certain to follow, so that this one may be skipped.</param>
    public bool TryAdvance(bool expectsAnswers = false)
    {
        if (_listing is { IsOver: true } listing && _toldTo >= _syncedTo)
            EndListing(listing);
        if (_base is null || _pointCount == 0)
            return false;
        int sinceMixing = _missedCount % (MostUnmixed + 1);
        bool skips = expectsAnswers && _dirty.Count >= LongBacklog && sinceMixing % AnswersPerSearch != 0;
        int point = skips ? -1 : LastKnownPoint(_base);
        bool mixes = point < 0 && sinceMixing == MostUnmixed;
        if (mixes)
        {
            _takesOlder = false;
            Rewind(_base);
            point = MixedPoint.Find(_events, _changed.Values);
        }

        if (point < 0)
        {
            _missedCount++;
            return false;
        }

        _missedCount = 0;
        (bool isFresh, bool wasMixed) = (_isFresh, IsMixed);
        bool hasChanged = Advance(_base, point, mixes);
        if (_base is null)
            return false; // The whole tree has to be read again.
        if (isFresh && Shown is { } shown)
            _base = _base.SharingWith(shown);
        Shown = _base;
        return hasChanged || isFresh || wasMixed || IsMixed;
    }

    /// <summary>Forgets all but the shown state: another stream begins.</summary>
    public void Forget()
    {
        Refusal = null;
        _wantsSync = false;
        _listing = null;
        _base = null;
        _changed.Clear();
        _dirty.Clear();
        _events.Clear();
        _pointCount = _missedCount = 0;
        _earlyZxid = Zxid.None;
    }

    private void Begin(Zxid anchor)
    {
        Forget();
        AddPoint(anchor);
        BeginListing(anchor);
    }

    private void BeginListing(Zxid anchor)
    {
        _base = null;
        _listing = new CacheListing(range, anchor);
        _wantsSync = true;
        _syncedTo = null;
    }

    /// <summary>Events were missed. Once the stream tells how far it is, the whole tree is read again.</summary>
    private void Restart()
    {
        Forget();
        _wantsSync = true;
    }

    private void AddPoint(Zxid zxid)
    {
        _toldTo = zxid;
        _events.Add(new ChangedZnode.Event(_position, WatchEventType.Progress, Znode: null, zxid));
        _pointCount++;
    }

    private void AddChange(WatchEvent change)
    {
        ChangedZnode znode = ChangedAt(change.Path);
        znode.FirstEvent ??= change.Type;
        _events.Add(new ChangedZnode.Event(_position, change.Type, znode, change.Zxid));
        // A deleted znode is read too, as only an answer tells that all events of the change have come.
        MarkDirty(znode);
    }

    private ChangedZnode ChangedAt(ZPath path)
    {
        if (!_changed.TryGetValue(path.Value, out ChangedZnode? znode))
            _changed.Add(path.Value, znode = new ChangedZnode(path));
        return znode;
    }

    private void MarkDirty(ChangedZnode znode)
    {
        if (znode.IsDirty)
            return;
        znode.IsDirty = true;
        _dirty.Enqueue(znode);
    }

    private void TakeZnode(ZPath path, in OperationResult result, CacheBatch batch)
    {
        var body = result.Body as GetDataResponse;
        bool isHidden = body is null && result.Code != ErrorCode.NoNode;
        if (isHidden && path == range.Root)
        {
            Refusal = result.Code;
            return;
        }

        ZNode? znode = body is null ? null : new ZNode(path, keepsData ? body : body with { Data = default });
        if (znode is { } there && batch.Listing is { } listing)
        {
            listing.Add(there);
            // The znode was set since the listing began, so its state at the beginning is not known.
            if (there.Stat.Mzxid > listing.Anchor && range.Holds(path))
                ChangedAt(path).WasListed = true;
        }

        if (result.Code != ErrorCode.NoNode && _changed.TryGetValue(path.Value, out ChangedZnode? changed))
            changed.Add(new ChangedZnode.Reading(batch.AskedAt, znode, isHidden));
    }

    private void EndListing(CacheListing listing)
    {
        listing.Found.Sort(static (one, other) => one.Path.CompareTo(other.Path));
        _base = ZnodeTable.Of(listing.Found);
        _anchor = listing.Anchor;
        _isFresh = true;
        _listing = null;
    }

    /// <summary>
    /// Finds the last point at which the state of every changed znode is known; -1 if there is none.
    /// </summary>
    private int LastKnownPoint(ZnodeTable before)
    {
        _takesOlder = _missedCount > MostStarved;
        int unknownCount = Rewind(before);
        int found = -1;
        Zxid newest = Zxid.None;
        for (int i = 0; i < _events.Count; i++)
        {
            ChangedZnode.Event change = _events[i];
            if (change.Znode is not { } znode)
            {
                // If events tell no zxid, a reading may be newer than this point.
                bool isWhole = unknownCount == 0 || PlantedBugs.IsOn(PlantedRecipeBugs.ShowsHalf);
                if (isWhole && newest <= change.Zxid)
                    found = i;
                continue;
            }

            unknownCount -= znode.IsKnown ? 0 : 1;
            znode.Play(change, _takesOlder);
            unknownCount += znode.IsKnown ? 0 : 1;
            if (znode.State?.Stat.Mzxid > newest)
                newest = znode.State.Value.Stat.Mzxid;
        }

        return found;
    }

    private int Rewind(ZnodeTable before)
    {
        int unknownCount = 0;
        foreach (ChangedZnode znode in _changed.Values)
        {
            znode.Rewind(isKnown: !_isFresh || before.Find(znode.Path) is not null, _anchor);
            unknownCount += znode.IsKnown ? 0 : 1;
        }

        return unknownCount;
    }

    private bool Advance(ZnodeTable before, int point, bool mixes)
    {
        Rewind(before);
        foreach (ChangedZnode.Event change in _events.Take(point))
            change.Znode?.Play(change, _takesOlder);
        if (mixes)
            PlayAhead(point);
        IsMixed = _events[point].Position < _earlyPosition || _events[point].Zxid < _earlyZxid;
        var step = new FoldStep(range, before, _changed);
        if (step.HasUncovered)
        {
            if (IsMixed)
                Restart(); // Some events behind the point are gone.
            else
                ListFrom(point);
            return false;
        }

        if (step.Changes.Count > 0)
            _base = before.With(step.Changes);
        Zxid = _events[point].Zxid ?? Zxid; // A point has one.
        _isFresh = false;
        ForgetBefore(point + 1);
        return step.Changes.Count > 0;
    }

    private void PlayAhead(int point)
    {
        _earlyPosition = Math.Max(_earlyPosition, MixedPoint.PlayAhead(_events, point));
        _earlyZxid = _changed.Values.Max(static znode => znode.State?.Stat.Mzxid) is { } newest && newest > _earlyZxid
            ? newest : _earlyZxid;
        _wantsSync = true; // Its answer brings the next point, even if nothing is left to read.
    }

    /// <summary>Reads the whole tree again without a gap, as all events since a point are known.</summary>
    private void ListFrom(int point)
    {
        Zxid = _events[point].Zxid ?? Zxid; // A point has one.
        ForgetBefore(point);
        BeginListing(Zxid);
    }

    private void ForgetBefore(int index)
    {
        // A znode whose state was guessed is read again.
        ChangedZnode.Event[] kept =
            [.. _changed.Values.Select(static znode => znode.Guessed).OfType<ChangedZnode.Event>()];
        _events.RemoveRange(0, index);
        _events.InsertRange(0, kept);
        _pointCount = 0;
        _changed.Clear();
        foreach (ChangedZnode.Event change in _events)
        {
            if (change.Znode is not { } znode)
                _pointCount++;
            else if (_changed.TryAdd(znode.Path.Value, znode))
                znode.BeginAnew(change.Type, Zxid);
        }
    }
}
