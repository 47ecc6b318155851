using System.Runtime.InteropServices;
using Coordination.Internal;
using Coordination.Tree.Commands;
using Coordination.Tree.Watches;

namespace Coordination.Ensemble.Watches;

/// <summary>
/// One pass over the change log, for the watches of one or more returning clients. The log is read in slices, inside
/// the ensemble's exclusion. To match a slice with the watches takes longer, and needs no exclusion.
/// </summary>
internal sealed class ChangeReplay
{
    private readonly ServingState _state;
    private readonly MissedChanges[] _clients;
    private readonly EventBudget _budget; // Dropped events stay counted, so it limits the work of the pass too.
    private readonly List<Change> _slice = [];

    // A table with the watches of these clients alone fires what the real one would have fired.
    private readonly WatchTable<MissedChanges> _watches = new();

    // The last deletion of each path with a one-shot watch; Zxid.None while none is found.
    private readonly Dictionary<ZPath, Zxid> _deletions = [];
    private Zxid _read; // The last command that was read whole.
    private int _readOfNext; // How many changes of the next command were read.

    /// <summary>Prepares the pass. That needs no exclusion.</summary>
    public ChangeReplay(ServingState state, params MissedChanges[] clients)
    {
        _state = state;
        _clients = clients;
        _read = new Zxid(clients.Min(static client => client.Seen.Value));
        EventBudget all = state.WaitingEvents;
        _budget = new EventBudget(_read < all.ExceededAt ? 0 : all.Most / state.Options.CaughtUpAtOnce);
        foreach (MissedChanges client in clients)
        {
            if (client.NeedsEvents)
                Arm(client);
            foreach (ZPath path in client.NeedsDeletions ? client.WatchedOnce : [])
                _deletions[path] = Zxid.None;
        }
    }

    /// <summary>Whether the rest of the log is short enough to be matched inside the exclusion.</summary>
    public bool IsShort => IsShortSince(_state, _read);

    /// <summary>As <see cref="IsShort"/>, for a pass that would begin after a zxid.</summary>
    public static bool IsShortSince(ServingState state, Zxid read)
    {
        ChangeLog log = state.Changes;
        log.TryReplay(read < log.CompleteAbove ? log.CompleteAbove : read, out int first);
        return log.Count - first <= state.Options.ReplayedAtOnce;
    }

    /// <summary>Finds the last deletion of a path that a client has missed; false if the log has none.</summary>
    public bool TryFindDeletion(MissedChanges client, ZPath path, out Zxid zxid) =>
        _deletions.TryGetValue(path, out zxid) && zxid != Zxid.None && zxid > client.Seen && client.NeedsDeletions;

    /// <summary>
    /// Takes the next changes. A slice may end within a command: that can have 100,000 changes, and its watchers may
    /// give up after the first thousand. Called inside the exclusion.
    /// </summary>
    public void Read(int most)
    {
        ChangeLog log = _state.Changes;
        if (_read < log.CompleteAbove)
            SkipTo(log.CompleteAbove);
        log.TryReplay(_read, out int first);
        int end = log.Count - (PlantedBugs.IsOn(PlantedBugs.ReplaySkipsLastChange) ? 1 : 0);
        for (int i = first + _readOfNext; i < end && _slice.Count < most; i++)
        {
            _slice.Add(log[i]);
            Zxid zxid = _slice[^1].Zxid;
            bool isLastOfCommand = i + 1 == end || log[i + 1].Zxid != zxid;
            (_read, _readOfNext) = isLastOfCommand ? (zxid, 0) : (_read, _readOfNext + 1);
        }
    }

    /// <summary>Matches the changes that were read with the watches.</summary>
    public void Match()
    {
        foreach (MissedChanges done in _clients.Where(static client => !client.NeedsEvents))
            _watches.DisarmAll(done);
        var receiver = new Receiver(_budget);
        foreach (ref readonly Change change in CollectionsMarshal.AsSpan(_slice))
        {
            if (change.Type == WatchEventType.NodeDeleted && _deletions.ContainsKey(change.Path))
                _deletions[change.Path] = change.Zxid;
            _watches.Trigger(change, ref receiver);
        }

        _slice.Clear();
    }

    private void Arm(MissedChanges client)
    {
        foreach (ZPath path in client.Request.PersistentWatches)
            _watches.Arm(client, path, WatchKinds.Persistent);
        foreach (ZPath path in client.Request.PersistentRecursiveWatches)
            _watches.Arm(client, path, WatchKinds.Recursive);
    }

    private void SkipTo(Zxid dropped)
    {
        (_read, _readOfNext) = (dropped, 0);
        foreach (MissedChanges client in _clients.Where(client => client.Seen < dropped))
            client.Skip();
    }

    private readonly struct Receiver(EventBudget budget) : IWatchReceiver<MissedChanges>
    {
        public void Fire(MissedChanges watcher, WatchEvent change, IReadOnlyList<Acl>? acl) =>
            watcher.Take(change, acl, budget);
    }
}
