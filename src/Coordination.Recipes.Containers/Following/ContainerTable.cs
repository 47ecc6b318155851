using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Records;
using Coordination.Recipes.Containers.Registration;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Following;

/// <summary>
/// The containers of one engine, as events, lists and inspections tell of them, and what follows for their records.
/// </summary>
internal sealed partial class ContainerTable(
    PresentMaker maker, ContainerRecords records, FlapDamper damper, ILogger logger)
{
    private readonly Lock _sync = new();
    private readonly Dictionary<string, Entry> _entries = [];
    private Standing _standing = Standing.Starting;
    private long _inspections;
    private long _lastVersion;

    /// <summary>What is known of the engine.</summary>
    private enum Standing
    {
        /// <summary>The agent has just started. Records from before stay as they are.</summary>
        Starting,

        /// <summary>The engine is followed.</summary>
        Followed,

        /// <summary>The engine is lost. Its containers are registered as unknown.</summary>
        Lost,

        /// <summary>The engine is lost for so long that its containers are not registered.</summary>
        Forgotten,
    }

    /// <summary>The number of containers that are held back because they fail again and again.</summary>
    public int FlappingCount
    {
        get
        {
            lock (_sync)
                return damper.HeldCount;
        }
    }

    /// <summary>Takes over a container from its record in the tree.</summary>
    public void Remember(ContainerInstance instance)
    {
        lock (_sync)
        {
            Entry entry = Find(instance.Id);
            entry.Known ??= new TrackedContainer { Instance = instance };
        }
    }

    /// <summary>Takes an event. Returns whether the container has to be inspected.</summary>
    public bool Take(EngineEvent change)
    {
        ZPath[] changed;
        bool mustInspect;
        lock (_sync)
        {
            Entry entry = Find(change.ContainerId);
            EventRule.Verdict verdict = EventRule.Decide(entry.Known, change);
            mustInspect = verdict.MustInspect && !entry.IsInspected;
            entry.Version = ++_lastVersion;
            entry.HasEndedByList = false;
            changed = Note(change.ContainerId, entry, verdict.Next);
        }

        records.Push(changed);
        return mustInspect;
    }

    /// <summary>Call it before the engine is asked for its list. Pass the result on with that list.</summary>
    public long BeginList()
    {
        lock (_sync)
            return _lastVersion;
    }

    /// <summary>
    /// Takes the engine's list. Returns the containers that have to be inspected: those that the list shows otherwise
    /// than the events, those that it does not show, and all after a loss of the engine or a change of this machine's
    /// address.
    /// </summary>
    public List<string> Take(IReadOnlyList<ContainerSummary> listed, long version, DateTimeOffset now)
    {
        var doubtful = new List<string>();
        var confirmed = new List<ZPath>();
        bool hasMoved = maker.TryRenew();
        lock (_sync)
        {
            _standing = Standing.Followed;
            Entry[] asked = [.. _entries.Values.Where(static entry => entry.IsInspected && !entry.HasEndedByList)];
            foreach (Entry entry in _entries.Values)
            {
                entry.IsOutdated |= hasMoved;
                entry.HasEndedByList = entry.Version <= version;
            }

            HashSet<string> missing = [.. _entries.Keys];
            foreach (ContainerSummary container in listed)
            {
                missing.Remove(container.Id);
                Entry entry = Find(container.Id);
                entry.HasEndedByList &= InstanceMaker.StateOf(container.Status) is null;
                if (entry.Known is not { } known || !ListRule.Agrees(known, container, now))
                {
                    doubtful.Add(container.Id);
                    continue;
                }

                if (entry.IsOutdated)
                    doubtful.Add(container.Id);
                entry.IsConfirmed = true;
                confirmed.AddRange(Note(container.Id, entry, known));
            }

            foreach (Entry ended in asked.Where(static entry => entry.HasEndedByList))
                ended.Version = ++_lastVersion; // The answer that is under way may be from before its end.
            doubtful = ToInspect([.. missing, .. doubtful]);
        }

        records.Push(confirmed);
        return doubtful;
    }

    // Nothing may wait for ever behind inspections that hang. So ended containers come first, and then those that have
    // waited longest. The caller has the lock.
    private List<string> ToInspect(List<string> doubtful) =>
    [
        .. doubtful.Where(id => !_entries[id].IsInspected)
            .OrderBy(id => (!_entries[id].HasEndedByList, _entries[id].LastInspection)),
    ];

    /// <summary>Begins an inspection. Returns what <see cref="TryTake"/> wants to know.</summary>
    public long BeginInspection(string id)
    {
        lock (_sync)
        {
            Entry entry = Find(id);
            (entry.IsInspected, entry.LastInspection) = (true, ++_inspections);
            return entry.Version;
        }
    }

    /// <summary>
    /// Takes the result of an inspection. Returns false if an event came meanwhile: nobody knows which of the two is
    /// newer, so the container has to be inspected again.
    /// </summary>
    public bool TryTake(string id, long version, ContainerDetails? details)
    {
        ZPath[] changed;
        string? newFault;
        lock (_sync)
        {
            Entry entry = Find(id);
            if (entry.Version != version)
                return false;
            entry.IsInspected = entry.IsOutdated = entry.HasEndedByList = false;
            entry.IsConfirmed = true;
            TrackedContainer? next = TrackedContainer.Of(details, entry.Known, maker.Value);
            newFault = next?.LabelFault == entry.Known?.LabelFault ? null : next?.LabelFault;
            changed = Note(id, entry, next);
        }

        records.Push(changed);
        if (newFault is not null && details is not null)
            Log.LabelUnusable(logger, details.Name, newFault);
        return true;
    }

    /// <summary>
    /// An inspection has failed. If the list says that the container has ended, it is removed. Otherwise the next list
    /// tries again.
    /// </summary>
    public void GiveUpInspection(string id)
    {
        ZPath[] changed;
        lock (_sync)
        {
            if (!_entries.TryGetValue(id, out Entry? entry))
                return;
            entry.IsInspected = false;
            if (!entry.HasEndedByList)
                return;
            changed = Note(id, entry, next: null);
        }

        records.Push(changed);
    }

    /// <summary>
    /// The engine is lost: nobody knows what its containers do. Call it after each failed connection, because one that
    /// got no list may still have confirmed containers. Returns whether a new grace has to begin.
    /// </summary>
    public bool Lose()
    {
        lock (_sync)
        {
            if (_standing is Standing.Lost or Standing.Forgotten && !_entries.Values.Any(static one => one.IsConfirmed))
                return false;
        }

        return Change(Standing.Lost) != Standing.Lost;
    }

    /// <summary>The engine is lost for so long that its containers count as gone.</summary>
    public void Forget() => Change(Standing.Forgotten);

    /// <summary>
    /// Shows the containers that were held back and have not failed for a while. Returns those that are held back since
    /// the last call.
    /// </summary>
    public List<string> Settle()
    {
        var changed = new List<ZPath>();
        List<string> held;
        lock (_sync)
        {
            foreach (string id in damper.Settle())
            {
                if (_entries.TryGetValue(id, out Entry? entry))
                    changed.AddRange(Note(id, entry, entry.Known));
            }

            held = damper.TakeNewlyHeld();
        }

        records.Push(changed);
        return held;
    }

    /// <summary>Doubts all containers. Returns the standing before.</summary>
    private Standing Change(Standing standing)
    {
        ZPath[] changed;
        Standing before;
        lock (_sync)
        {
            (before, _standing) = (_standing, standing);
            foreach (Entry entry in _entries.Values)
            {
                entry.IsForgotten = standing == Standing.Forgotten || (entry.IsForgotten && !entry.IsConfirmed);
                (entry.IsConfirmed, entry.IsOutdated) = (false, true);
            }

            changed = [.. _entries.ToArray().SelectMany(entry => Note(entry.Key, entry.Value, entry.Value.Known))];
        }

        records.Push(changed);
        return before;
    }

    private Entry Find(string id)
    {
        if (!_entries.TryGetValue(id, out Entry? entry))
            _entries.Add(id, entry = new Entry { Version = ++_lastVersion });
        return entry;
    }

    /// <summary>
    /// Keeps what is known of a container, and notes what follows for its records. Returns those that have to be
    /// written.
    /// </summary>
    private ZPath[] Note(string id, Entry entry, TrackedContainer? next)
    {
        TrackedContainer? before = entry.Known;
        damper.Take(id, before, next);
        entry.Known = next;
        if (next is null && !entry.IsInspected)
            _entries.Remove(id);
        ContainerInstance? instance = next?.Instance;
        if (instance is not null && !entry.IsConfirmed)
        {
            if (_standing is not (Standing.Lost or Standing.Forgotten))
                return []; // An inspection is about to tell.
            instance = entry.IsForgotten ? null : instance with { State = ContainerInstanceState.Unknown };
        }

        return records.Want(before?.Instance, damper.Show(id, instance));
    }

    /// <summary>One container. Protected by the lock of the table.</summary>
    private sealed class Entry
    {
        /// <summary>What is known; null if the container does not run, or nothing is known yet.</summary>
        public TrackedContainer? Known { get; set; }

        /// <summary>Whether the engine has told of the container since it was lost.</summary>
        public bool IsConfirmed { get; set; }

        /// <summary>
        /// Whether a grace has ended for the container. It counts only while the container is not confirmed, and keeps
        /// a later grace from registering it again.
        /// </summary>
        public bool IsForgotten { get; set; }

        /// <summary>
        /// Whether the engine was lost since the last inspection, or this machine has got another address. No event
        /// tells of a restart while the engine is lost, and the list is too coarse to show each.
        /// </summary>
        public bool IsOutdated { get; set; }

        /// <summary>
        /// Whether the last list did not show the container as running or paused, and nothing newer is known.
        /// </summary>
        public bool HasEndedByList { get; set; }

        /// <summary>The number of its last inspection among all inspections; 0 if it has had none.</summary>
        public long LastInspection { get; set; }

        /// <summary>Whether an inspection is under way.</summary>
        public bool IsInspected { get; set; }

        /// <summary>Another one after each event, so that an inspection learns that it is outdated.</summary>
        public long Version { get; set; }
    }
}
