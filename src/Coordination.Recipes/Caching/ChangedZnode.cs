using Coordination.Internal;
using Coordination.Recipes.Internal;

namespace Coordination.Recipes.Caching;

/// <summary>
/// A znode that may differ from the shown state. It keeps what was read of the znode. While the events are played in
/// their order, it tells the state of the znode after each.
/// </summary>
internal sealed class ChangedZnode(ZPath path)
{
    private readonly List<Reading> _readings = [];

    public ZPath Path { get; } = path;

    /// <summary>Whether the znode has changed since it was last asked for.</summary>
    public bool IsDirty { get; set; }

    /// <summary>The first event after the shown state; null if no event has told of the znode yet.</summary>
    public WatchEventType? FirstEvent { get; set; }

    /// <summary>Whether the listing found the znode in a later state than that in which the listing began.</summary>
    public bool WasListed { get; set; }

    /// <summary>Whether it is known why the shown state lacks the znode: it is new.</summary>
    public bool IsNew { get; private set; }

    /// <summary>Whether the state at this point of the events is known.</summary>
    public bool IsKnown { get; private set; }

    /// <summary>Whether there was an event up to this point.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>The state after the last event; null if there is no znode, or it may not be read.</summary>
    public ZNode? State { get; private set; }

    /// <summary>The last event if the state after it was taken from an older reading; else null.</summary>
    public Event? Guessed { get; private set; }

    public void Add(in Reading reading) => _readings.Add(reading);

    /// <summary>The shown state has come to a change. Forgets the readings that are of no use for later ones.</summary>
    public void BeginAnew(WatchEventType firstEvent, Zxid shown)
    {
        FirstEvent = firstEvent;
        WasListed = false;
        _readings.RemoveAll(reading => reading.Znode is { } znode && znode.Stat.Mzxid <= shown);
    }

    /// <summary>Begins to play the events.</summary>
    /// <param name="isKnown">Whether the state before them is known.</param>
    /// <param name="anchor">The change that the state before them shows.</param>
    public void Rewind(bool isKnown, Zxid anchor)
    {
        IsChanged = false;
        Guessed = null;
        IsNew = WasListed;
        State = null;
        IsKnown = isKnown || (FirstEvent is { } first
            ? first == WatchEventType.NodeCreated
            : WasCreatedAfter(anchor));
    }

    /// <summary>Plays an event.</summary>
    /// <param name="change">The event.</param>
    /// <param name="takesOlder">
    /// Whether the last reading will do if the event tells no zxid, though the reading may be older than the event.
    /// </param>
    public void Play(in Event change, bool takesOlder)
    {
        IsChanged = true;
        Guessed = null;
        IsNew |= change.Type == WatchEventType.NodeCreated;
        IsKnown = change.Type == WatchEventType.NodeDeleted;
        State = null;
        if (IsKnown)
            return;
        int shown = FindReading(change);
        if (shown < 0 && takesOlder && change.Zxid is null)
        {
            shown = _readings.FindLastIndex(static reading => reading.Znode is not null);
            Guessed = shown < 0 ? null : change;
        }

        IsKnown = shown >= 0;
        State = IsKnown ? _readings[shown].Znode : null;
    }

    // A backlog may be played many times, so playing allocates nothing.
    private int FindReading(in Event change)
    {
        for (int i = 0; i < _readings.Count; i++)
        {
            if (_readings[i].Shows(change))
                return i;
        }

        return -1;
    }

    private bool WasCreatedAfter(Zxid anchor) => _readings.Exists(reading => reading.Znode?.Stat.Czxid > anchor);

    /// <summary>An event that the shown state does not include yet.</summary>
    /// <param name="Position">Its number among all events of the stream.</param>
    /// <param name="Type">Its type.</param>
    /// <param name="Znode">
    /// The znode; null for <see cref="WatchEventType.Progress"/>, which says that all events before it have been told.
    /// </param>
    /// <param name="Zxid">The change that caused it; null if the server does not tell.</param>
    internal readonly record struct Event(long Position, WatchEventType Type, ChangedZnode? Znode, Zxid? Zxid);

    /// <summary>What was read of a znode after an event had told of it.</summary>
    /// <param name="AskedAt">How many events had been taken when the read was sent.</param>
    /// <param name="Znode">The znode; null if there is none, or it may not be read.</param>
    /// <param name="IsHidden">Whether the znode may not be read.</param>
    internal readonly record struct Reading(long AskedAt, ZNode? Znode, bool IsHidden)
    {
        /// <summary>Whether it shows the state that an event left behind.</summary>
        public bool Shows(in Event change)
        {
            bool isLater = AskedAt >= change.Position;
            if (Znode is not { } there)
                return IsHidden && isLater; // A znode that is gone since is told of by a later event.
            if (PlantedBugs.IsOn(PlantedRecipeBugs.TakesAnyReading))
                return true;
            return there.Stat.Mzxid == change.Zxid || (isLater && !(there.Stat.Mzxid > change.Zxid));
        }
    }
}
