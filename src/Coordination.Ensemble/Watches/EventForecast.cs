using System.Runtime.InteropServices;
using Coordination.Ensemble.Connections;
using Coordination.Tree.Commands;
using Coordination.Tree.Watches;

namespace Coordination.Ensemble.Watches;

/// <summary>
/// Finds the watchers for which a long command would exceed the <see cref="EventBudget"/>, before it fires any event.
/// To fill the budget takes about a second inside the exclusion, and those events would all be dropped.
/// </summary>
/// <remarks>
/// It counts by watched path, so the time does not grow with the product of changes and watchers. Its counts are never
/// too high. If they are too low, <see cref="EventDelivery"/> cuts the watchers off later.
/// </remarks>
internal static class EventForecast
{
    /// <summary>Bounds the memory, as each znode may have an ACL of its own.</summary>
    private const int MostSources = 10_000;

    /// <summary>Returns the watchers with the most events, until the events of the others fit.</summary>
    public static List<EnsembleConnection> FindFlooded(
        WatchTable<EnsembleConnection> watches, ReadOnlySpan<Change> changes, int most)
    {
        var flooded = new List<EnsembleConnection>();
        if ((long)changes.Length * watches.WatcherCount <= most)
            return flooded;

        long total = 0;
        foreach (IGrouping<int, EnsembleConnection> equals in CountByWatcher(CountBySource(watches, changes))
            .GroupBy(static one => one.Value, static one => one.Key).OrderBy(static group => group.Key))
        {
            total += (long)equals.Key * equals.Count();
            if (total > most)
                flooded.AddRange(equals);
        }

        return flooded;
    }

    private static Dictionary<Source, int> CountBySource(
        WatchTable<EnsembleConnection> watches, ReadOnlySpan<Change> changes)
    {
        var counts = new Dictionary<Source, int>();
        foreach (ref readonly Change change in changes)
        {
            ReadOnlySpan<char> rest = change.Path.Value;
            while (watches.MoveToRecursive(ref rest) is { } ancestor)
                Count(counts, new Source(ancestor, WatchKinds.Recursive, change.Acl));
            if (change.Type != WatchEventType.NodeDataChanged && watches.FindParent(change.Path) is { } parent)
                Count(counts, new Source(parent, WatchKinds.Persistent, change.ParentAcl));
        }

        return counts;
    }

    private static void Count(Dictionary<Source, int> counts, in Source source)
    {
        if (counts.Count < MostSources || counts.ContainsKey(source))
            CollectionsMarshal.GetValueRefOrAddDefault(counts, source, out _)++;
    }

    // Only the largest source of a watcher counts: a change fires one event, even if several watches match.
    private static Dictionary<EnsembleConnection, int> CountByWatcher(Dictionary<Source, int> sources)
    {
        var counts = new Dictionary<EnsembleConnection, int>();
        foreach ((Source source, int events) in sources.Where(static one => one.Value > EventBudget.Reserve))
        {
            foreach (Watch<EnsembleConnection> watch in source.Path.Watches)
            {
                if (watch.Kinds.HasFlag(source.Kind) && EventDelivery.MayLearn(watch.Watcher.Caller, source.Acl))
                    counts[watch.Watcher] = Math.Max(counts.GetValueOrDefault(watch.Watcher), events);
            }
        }

        return counts;
    }

    /// <summary>The events for one kind of watch on one path, as far as they have the same ACL.</summary>
    private readonly record struct Source(
        WatchedPath<EnsembleConnection> Path, WatchKinds Kind, IReadOnlyList<Acl>? Acl);
}
