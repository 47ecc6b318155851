using System.Numerics;
using Coordination.Internal;
using Coordination.Tree.Commands;

namespace Coordination.Tree.Watches;

/// <summary>
/// The watches of all clients, and the events that a change fires (<c>WatchManager.java</c>, <c>DataTree.java</c>).
/// Each server process has its own table, which is neither replicated nor part of snapshots.
/// </summary>
/// <remarks>
/// <para>A change fires up to two events. The first one is its own, for the watches on its path and the recursive
/// watches on all ancestors. A deletion also fires the child watches on the path. The second event is
/// <see cref="WatchEventType.NodeChildrenChanged"/> for the parent.</para>
/// <para>A watcher gets each event once, even if several of its watches match. ZooKeeper has two tables for this, but
/// here each watch has a set of kinds.</para>
/// </remarks>
public sealed class WatchTable<TWatcher>
    where TWatcher : Watcher<TWatcher>
{
    private readonly Dictionary<string, WatchedPath<TWatcher>> _paths = [];
    private readonly Dictionary<string, WatchedPath<TWatcher>>.AlternateLookup<ReadOnlySpan<char>> _pathsBySpan;
    private int _recursiveCount;
    private int _longestRecursive; // No path with a recursive watch has more characters.
    private long _firings;
    private int _arms;

    /// <summary>Creates an empty table.</summary>
    public WatchTable() => _pathsBySpan = _paths.GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>The number of watches. Each kind of a watcher on a path counts.</summary>
    public int Count { get; private set; }

    /// <summary>The number of watched paths.</summary>
    public int PathCount => _paths.Count;

    /// <summary>The number of characters of all watched paths.</summary>
    internal long PathLength { get; private set; }

    /// <summary>The number of watchers that have at least one watch.</summary>
    public int WatcherCount { get; private set; }

    /// <summary>
    /// All watched paths with their watchers, in no particular order (the four-letter word <c>wchp</c>).
    /// </summary>
    public IEnumerable<(ZPath Path, IEnumerable<TWatcher> Watchers)> ByPath =>
        _paths.Values.Select(path => (path.Path, path.Watches.ToArray().Select(watch => watch.Watcher)));

    /// <summary>Returns the kinds of watches that a watcher has on a path.</summary>
    public WatchKinds Armed(TWatcher watcher, ZPath path) =>
        _paths.TryGetValue(path.Value, out WatchedPath<TWatcher>? watched) ? ArmedAt(watcher, watched) : default;

    /// <summary>Adds watches. Existing ones stay.</summary>
    public void Arm(TWatcher watcher, ZPath path, WatchKinds kinds)
    {
        if (kinds == WatchKinds.None)
            return;
        if (PlantedBugs.IsOn(PlantedBugs.LosesOneWatchInFifty) && ++_arms % 50 == 0)
            return;
        Watch<TWatcher> watch = _paths.TryGetValue(path.Value, out WatchedPath<TWatcher>? watched)
            ? watcher.Find(watched) ?? Link(watcher, watched, isNewPath: false)
            : Link(watcher, watched = new WatchedPath<TWatcher>(path), isNewPath: true);
        WatchKinds added = kinds & ~watch.Kinds;
        watch.Kinds |= added;
        Count += BitOperations.PopCount((uint)added);
        if (added.HasFlag(WatchKinds.Recursive))
            CountRecursive(watched, 1);
    }

    /// <summary>Removes watches of a watcher on a path.</summary>
    /// <returns>The kinds of watches that were removed.</returns>
    public WatchKinds Disarm(TWatcher watcher, ZPath path, WatchKinds kinds)
    {
        if (!_paths.TryGetValue(path.Value, out WatchedPath<TWatcher>? watched)
            || watcher.Find(watched) is not { } watch)
        {
            return WatchKinds.None;
        }

        WatchKinds removed = watch.Kinds & kinds;
        Take(watch, removed);
        if (watch.Kinds == WatchKinds.None)
        {
            watched.Remove(watch);
            ForgetIfUnwatched(watched);
        }

        return removed;
    }

    /// <summary>Removes all watches of a watcher. The time depends only on their number.</summary>
    public void DisarmAll(TWatcher watcher)
    {
        if (watcher.WatchedPathCount == 0)
            return;
        foreach (Watch<TWatcher> watch in watcher.OwnWatches)
        {
            Count -= BitOperations.PopCount((uint)watch.Kinds);
            if (watch.Kinds.HasFlag(WatchKinds.Recursive))
                CountRecursive(watch.Path, -1);
            watch.Path.Remove(watch);
            ForgetIfUnwatched(watch.Path);
        }

        watcher.Forget();
        WatcherCount--;
    }

    /// <summary>Fires the events of a change, and removes the one-shot watches that have fired.</summary>
    public void Trigger<TReceiver>(in Change change, ref TReceiver receiver)
        where TReceiver : IWatchReceiver<TWatcher>
    {
        if (_paths.Count > 0)
            FireAll(change, ref receiver);
    }

    /// <summary>Whether <see cref="Trigger"/> would fire an event for one watcher. It changes nothing.</summary>
    internal bool WouldFire(TWatcher watcher, WatchEventType change, ZPath path)
    {
        if ((Armed(watcher, path) & (EndedBy(change) | WatchKinds.Persistent | WatchKinds.Recursive)) != 0)
            return true;
        if (change != WatchEventType.NodeDataChanged
            && (ArmedAt(watcher, FindParent(path)) & (WatchKinds.Child | WatchKinds.Persistent)) != 0)
            return true;

        ReadOnlySpan<char> rest = path.Value;
        while (MoveToRecursive(ref rest) is { } ancestor)
        {
            if (ArmedAt(watcher, ancestor).HasFlag(WatchKinds.Recursive))
                return true;
        }

        return false;
    }

    /// <summary>Returns the watches on the parent of a path; null if there are none.</summary>
    internal WatchedPath<TWatcher>? FindParent(ZPath path) =>
        !path.IsRoot && _pathsBySpan.TryGetValue(ParentOf(path.Value), out WatchedPath<TWatcher>? found) ? found : null;

    /// <summary>Shortens a path to its next ancestor with a recursive watch; returns null if there is none.</summary>
    internal WatchedPath<TWatcher>? MoveToRecursive(ref ReadOnlySpan<char> path)
    {
        // To look up every ancestor of a deep path would take a time that is quadratic in its length.
        path = path[..Math.Min(path.Length, _longestRecursive + 1)];
        while (path.Length > 1)
        {
            path = ParentOf(path);
            if (_pathsBySpan.TryGetValue(path, out WatchedPath<TWatcher>? watched) && watched.RecursiveCount > 0)
                return watched;
        }

        return null;
    }

    private static WatchKinds ArmedAt(TWatcher watcher, WatchedPath<TWatcher>? watched) =>
        watched is not null && watcher.Find(watched) is { } watch ? watch.Kinds : WatchKinds.None;

    // A deletion ends the child watches on the znode. They report the deletion, not a change of the children
    // (DataTree.deleteNode).
    private static WatchKinds EndedBy(WatchEventType change) =>
        change == WatchEventType.NodeDeleted ? WatchKinds.OneShot : WatchKinds.Data;

    private void FireAll<TReceiver>(in Change change, ref TReceiver receiver)
        where TReceiver : IWatchReceiver<TWatcher>
    {
        long firing = ++_firings;
        WatchEvent? made = null;
        if (_paths.TryGetValue(change.Path.Value, out WatchedPath<TWatcher>? watched))
        {
            WatchKinds once = EndedBy(change.Type);
            made = new WatchEvent(change.Type, watched.Path, change.Zxid);
            Fire(watched, made, firing, once, WatchKinds.Persistent | WatchKinds.Recursive, change.Acl, ref receiver);
        }

        bool skips = PlantedBugs.IsOn(PlantedBugs.RecursiveWatchSkipsDeletions)
            && change.Type == WatchEventType.NodeDeleted;
        if (_recursiveCount > 0 && !skips)
            FireAncestors(change, firing, made, ref receiver);

        if (change.Type != WatchEventType.NodeDataChanged && FindParent(change.Path) is { } parent)
        {
            var children = new WatchEvent(WatchEventType.NodeChildrenChanged, parent.Path, change.Zxid);
            Fire(parent, children, ++_firings, WatchKinds.Child, WatchKinds.Persistent, change.ParentAcl, ref receiver);
        }
    }

    private static ReadOnlySpan<char> ParentOf(ReadOnlySpan<char> path) =>
        path[..Math.Max(1, path.LastIndexOf('/'))]; // The root keeps its slash.

    private void Fire<TReceiver>(
        WatchedPath<TWatcher> watched,
        WatchEvent change,
        long firing,
        WatchKinds once,
        WatchKinds lasting,
        IReadOnlyList<Acl>? acl,
        ref TReceiver receiver)
        where TReceiver : IWatchReceiver<TWatcher>
    {
        bool disarmed = false;
        foreach (Watch<TWatcher> watch in watched.Watches)
        {
            if ((watch.Kinds & (once | lasting)) == WatchKinds.None)
                continue;
            watch.Watcher.LastFiring = firing;
            receiver.Fire(watch.Watcher, change, acl);
            if ((watch.Kinds & once) == WatchKinds.None)
                continue;
            Take(watch, watch.Kinds & once);
            disarmed |= watch.Kinds == WatchKinds.None;
        }

        if (!disarmed)
            return;
        watched.Compact();
        ForgetIfUnwatched(watched);
    }

    private void FireAncestors<TReceiver>(in Change change, long firing, WatchEvent? made, ref TReceiver receiver)
        where TReceiver : IWatchReceiver<TWatcher>
    {
        ReadOnlySpan<char> rest = change.Path.Value;
        while (MoveToRecursive(ref rest) is { } ancestor)
        {
            foreach (Watch<TWatcher> watch in ancestor.Watches)
            {
                if (!watch.Kinds.HasFlag(WatchKinds.Recursive) || watch.Watcher.LastFiring == firing)
                    continue;
                watch.Watcher.LastFiring = firing;
                made ??= new WatchEvent(change.Type, change.Path, change.Zxid);
                receiver.Fire(watch.Watcher, made, change.Acl);
            }
        }
    }

    /// <summary>
    /// Removes kinds from a watch. If none is left, also removes the watch from its watcher. The caller removes it from
    /// its path, because the caller may be enumerating that.
    /// </summary>
    private void Take(Watch<TWatcher> watch, WatchKinds kinds)
    {
        watch.Kinds &= ~kinds;
        Count -= BitOperations.PopCount((uint)kinds);
        if (kinds.HasFlag(WatchKinds.Recursive))
            CountRecursive(watch.Path, -1);
        if (watch.Kinds != WatchKinds.None)
            return;
        watch.Watcher.Remove(watch);
        if (watch.Watcher.WatchedPathCount == 0)
            WatcherCount--;
    }

    private void CountRecursive(WatchedPath<TWatcher> watched, int by)
    {
        watched.RecursiveCount += by;
        _recursiveCount += by;
        _longestRecursive = _recursiveCount == 0 ? 0 : Math.Max(_longestRecursive, watched.Path.Value.Length);
    }

    private void ForgetIfUnwatched(WatchedPath<TWatcher> watched)
    {
        if (watched.Count > 0)
            return;
        _paths.Remove(watched.Path.Value);
        PathLength -= watched.Path.Value.Length;
    }

    // Each of the three collections may have to grow. If the heap is full, none keeps the watch.
    private Watch<TWatcher> Link(TWatcher watcher, WatchedPath<TWatcher> watched, bool isNewPath)
    {
        var watch = new Watch<TWatcher>(watcher, watched);
        watcher.Add(watch);
        try
        {
            watched.Add(watch);
            if (isNewPath)
                _paths.Add(watched.Path.Value, watched);
        }
        catch (OutOfMemoryException)
        {
            watcher.Remove(watch);
            throw;
        }

        if (isNewPath)
            PathLength += watched.Path.Value.Length;
        if (watcher.WatchedPathCount == 1)
            WatcherCount++;
        return watch;
    }
}
