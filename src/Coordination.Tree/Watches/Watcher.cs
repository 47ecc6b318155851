namespace Coordination.Tree.Watches;

/// <summary>
/// An owner of watches, such as a connection. The table finds the watches of this object without a dictionary, because
/// cache misses dominate the time to fire one change to 100,000 watchers.
/// </summary>
/// <typeparam name="TSelf">The derived type.</typeparam>
public abstract class Watcher<TSelf>
    where TSelf : Watcher<TSelf>
{
    /// <summary>Up to this number, watches are searched one by one. Above it there is a dictionary.</summary>
    private const int SearchedOneByOne = 8;

    private Watch<TSelf>[] _watches = [];
    private Dictionary<WatchedPath<TSelf>, Watch<TSelf>>? _byPath;

    /// <summary>The number of paths that it watches.</summary>
    public int WatchedPathCount { get; private set; }

    /// <summary>The number of the last event that it got, so that it gets each event only once.</summary>
    internal long LastFiring { get; set; }

    internal ReadOnlySpan<Watch<TSelf>> OwnWatches => _watches.AsSpan(0, WatchedPathCount);

    internal Watch<TSelf>? Find(WatchedPath<TSelf> path)
    {
        if (_byPath is not null)
            return _byPath.GetValueOrDefault(path);
        foreach (Watch<TSelf> watch in OwnWatches)
        {
            if (ReferenceEquals(watch.Path, path))
                return watch;
        }

        return null;
    }

    internal void Add(Watch<TSelf> watch)
    {
        if (WatchedPathCount == _watches.Length)
            Array.Resize(ref _watches, Math.Max(2, 2 * WatchedPathCount));
        if (WatchedPathCount == SearchedOneByOne)
            _byPath ??= OwnWatches.ToArray().ToDictionary(own => own.Path);
        _byPath?.Add(watch.Path, watch);
        watch.IndexInWatcher = WatchedPathCount;
        _watches[WatchedPathCount++] = watch;
    }

    internal void Remove(Watch<TSelf> watch)
    {
        _byPath?.Remove(watch.Path);
        Watch<TSelf> last = _watches[--WatchedPathCount];
        _watches[watch.IndexInWatcher] = last;
        last.IndexInWatcher = watch.IndexInWatcher;
        _watches[WatchedPathCount] = null!; // Beyond the count, so it is never read as a watch.
        if (WatchedPathCount == 0)
            Forget();
    }

    /// <summary>Releases all memory, after the table has removed the watches from their paths.</summary>
    internal void Forget()
    {
        WatchedPathCount = 0;
        _watches = [];
        _byPath = null;
    }
}
