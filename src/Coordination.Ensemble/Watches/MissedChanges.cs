using System.Runtime.InteropServices;
using Coordination.Ensemble.Connections;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Watches;

namespace Coordination.Ensemble.Watches;

/// <summary>
/// Replays the change log to the watches of a returning client. The log is read in slices, inside the ensemble's
/// exclusion. To match a slice with the watches takes a hundred times as long, and needs no exclusion.
/// </summary>
internal sealed class MissedChanges
{
    private readonly ServingState _state;
    private readonly Identities _caller;
    private readonly List<Change> _slice = [];
    private readonly Dictionary<ZPath, Zxid> _deletions = [];

    // The client's persistent watches, and the paths of its one-shot watches; null once they need no more of the log.
    private WatchTable<ReplayWatcher>? _replayed;
    private HashSet<ZPath>? _watchedOnce;

    private Zxid _read;
    private bool _hasSkipped;

    /// <param name="connection">The connection of the returning client.</param>
    /// <param name="seen">The newest change that it has seen.</param>
    /// <param name="request">The watches of the client.</param>
    public MissedChanges(EnsembleConnection connection, Zxid seen, in SetWatchesRequest request)
    {
        _state = connection.State;
        _caller = connection.Caller;
        _read = seen;
        if (request.PersistentWatches.Count + request.PersistentRecursiveWatches.Count > 0)
        {
            // Third-party clients count only answers as seen: a replay would repeat events that they have received.
            IsComplete = connection.RemembersAnswers && seen >= _state.Changes.CompleteAbove;
            _replayed = IsComplete ? TableOf(request) : null;
        }

        // One-shot watches need the log only for the zxids of deletions. A znode may also go during a replay.
        IEnumerable<ZPath> once = request.DataWatches.Concat(request.ChildWatches);
        if (once.Any(path => _replayed is not null || IsGone(path)))
            _watchedOnce = [.. once];
    }

    /// <summary>Whether the log has every change that the persistent watches have missed.</summary>
    public bool IsComplete { get; private set; } = true;

    /// <summary>The missed events of the persistent watches, in order; none if the log lacks some of them.</summary>
    public List<WatchEvent> Events { get; } = [];

    /// <summary>Whether the rest of the log is short enough to be matched inside the exclusion.</summary>
    public bool IsShort =>
        (_replayed is null && _watchedOnce is null) || IsShortSince(_state, _read);

    /// <summary>Whether the deletions in the log are known, as far as it reaches.</summary>
    public bool HasDeletions { get; private set; } = true;

    /// <summary>As <see cref="IsShort"/>, whatever is watched.</summary>
    public static bool IsShortSince(ServingState state, Zxid read)
    {
        ChangeLog log = state.Changes;
        log.TryReplay(read < log.CompleteAbove ? log.CompleteAbove : read, out int first);
        return log.Count - first <= state.Options.ReplayedAtOnce;
    }

    /// <summary>Finds the last deletion of a path; false if the log has none.</summary>
    public bool TryFindDeletion(ZPath path, out Zxid zxid) => _deletions.TryGetValue(path, out zxid);

    /// <summary>Takes the next changes, and always all changes of one command. Called inside the exclusion.</summary>
    public void Read(int most)
    {
        ChangeLog log = _state.Changes;
        if (_read < log.CompleteAbove)
            Skip(log.CompleteAbove);
        if (_replayed is null && _watchedOnce is null)
            return;

        log.TryReplay(_read, out int first);
        int end = log.Count - (PlantedBugs.IsOn(PlantedBugs.ReplaySkipsLastChange) ? 1 : 0);
        for (int i = first; i < end && (_slice.Count < most || log[i].Zxid == _read); i++)
        {
            _slice.Add(log[i]);
            _read = log[i].Zxid;
        }
    }

    /// <summary>Gives up the replay. The log is read on only for deletions.</summary>
    public void GiveUp()
    {
        IsComplete &= _replayed is null;
        _replayed = null;
        Events.Clear();
    }

    /// <summary>Matches the changes that were read with the client's watches.</summary>
    public void Match()
    {
        var receiver = new ReplayReceiver(_caller, Events);
        foreach (ref readonly Change change in CollectionsMarshal.AsSpan(_slice))
        {
            if (change.Type == WatchEventType.NodeDeleted && _watchedOnce?.Contains(change.Path) == true)
                _deletions[change.Path] = change.Zxid;
            _replayed?.Trigger(change, ref receiver);
        }

        _slice.Clear();
    }

    // A table with the watches of this client alone fires what the real one would have fired.
    private static WatchTable<ReplayWatcher> TableOf(in SetWatchesRequest request)
    {
        var table = new WatchTable<ReplayWatcher>();
        var watcher = new ReplayWatcher();
        foreach (ZPath path in request.PersistentWatches)
            table.Arm(watcher, path, WatchKinds.Persistent);
        foreach (ZPath path in request.PersistentRecursiveWatches)
            table.Arm(watcher, path, WatchKinds.Recursive);
        return table;
    }

    private bool IsGone(ZPath path) => ErrorCode.NoNode
        == _state.Tree.Read<ExistsRequest, ExistsResponse>(SessionId.None, _caller, new ExistsRequest(path), out _);

    /// <summary>
    /// Continues at the beginning of the log. The second time it gives up the deletions too: changes arrive faster than
    /// they are read, and it would never finish.
    /// </summary>
    private void Skip(Zxid to)
    {
        GiveUp();
        _read = to;
        if (_hasSkipped && _watchedOnce is not null)
        {
            HasDeletions = false;
            _watchedOnce = null;
            _deletions.Clear();
        }

        _hasSkipped = true;
    }

    /// <summary>Stands for the client in the replay's table; its connection is in the real one.</summary>
    private sealed class ReplayWatcher : Watcher<ReplayWatcher>;

    /// <summary>Collects the replayed events that the client may learn of.</summary>
    private readonly struct ReplayReceiver(Identities caller, List<WatchEvent> events) : IWatchReceiver<ReplayWatcher>
    {
        public void Fire(ReplayWatcher watcher, WatchEvent change, IReadOnlyList<Acl>? acl)
        {
            if (EventDelivery.MayLearn(caller, acl))
                events.Add(change);
        }
    }
}
