using Coordination.Recipes.Caching;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;

namespace Coordination.Recipes.Pooling;

/// <summary>
/// The hosts, tenants and slices of a pool at one moment. A view never changes, and a later one never shows an earlier
/// state.
/// </summary>
public sealed class PoolView
{
    internal static readonly TimeSpan MixAfter = TimeSpan.FromSeconds(5);

    private readonly PoolPaths _paths;
    private readonly CacheSnapshot _snapshot;

    internal PoolView(PoolPaths paths, CacheSnapshot snapshot)
    {
        _paths = paths;
        _snapshot = snapshot;
    }

    /// <summary>The last change that the view shows. It shows all changes before it, and none after it.</summary>
    /// <remarks>See <see cref="IsMixed"/> for the exception.</remarks>
    public Zxid Zxid => _snapshot.Zxid;

    /// <summary>
    /// Whether the view also shows some changes after <see cref="Zxid"/>, such as the end of a slice. This happens if
    /// slices have kept ending or changing before they could be read, for 5 s and about 40 round trips.
    /// </summary>
    public bool IsMixed => _snapshot.IsMixed;

    /// <summary>The hosts in the order of their names.</summary>
    public IEnumerable<HostView> Hosts => Items<HostView>(_snapshot.ChildrenOf(_paths.Hosts), _paths.Offer);

    /// <summary>The tenants in the order of their names.</summary>
    public IEnumerable<TenantView> Tenants =>
        Items<TenantView>(_snapshot.ChildrenOf(_paths.Tenants), _paths.Quota);

    /// <summary>The slices. Claims that wait are left out.</summary>
    public IEnumerable<SliceView> Slices => _snapshot.ChildrenOf(_paths.Slices)
        .SelectMany(process => _snapshot.ChildrenOf(process.Path)).Select(ItemOf).OfType<SliceView>();

    /// <summary>
    /// The changes since an earlier view of the same pool: first what has gone, then what has changed, then what is
    /// new. The slices of a host that has gone are gone with it. The cost grows with the changes.
    /// </summary>
    public IReadOnlyList<PoolChange> ChangesSince(PoolView earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        var paths = new SortedSet<ZPath>();
        foreach (CacheChange change in _snapshot.ChangesSince(earlier._snapshot))
            AddConcerned(earlier, change, paths);
        var changes = new List<PoolChange>();
        foreach (ZPath path in paths)
        {
            (ZNode? was, ZNode? now) = (earlier._snapshot[path], _snapshot[path]);
            object? old = was is { } before ? earlier.ItemOf(before) : null;
            object? item = now is { } present ? ItemOf(present) : null;
            if (old is null || item is null || was?.Stat.Czxid != now?.Stat.Czxid)
                AddBoth(old, item, changes);
            else if (old is not SliceView slice || slice.Resources != (item as SliceView)?.Resources)
                changes.Add(new PoolChange(PoolChangeType.Updated, item)); // Nothing else of a slice changes.
        }

        return [.. changes.OrderBy(static change => change.Type)];
    }

    /// <summary>What is used of each host, by each tenant and in all.</summary>
    public PoolReport GetReport()
    {
        var book = new PoolBook(_paths);
        foreach (ZNode znode in _snapshot.Znodes)
            book.Take(znode.Path, znode);
        return new PoolReport(this, book);
    }

    private static void AddBoth(object? old, object? item, List<PoolChange> changes)
    {
        if (old is not null)
            changes.Add(new PoolChange(PoolChangeType.Removed, old));
        if (item is not null)
            changes.Add(new PoolChange(PoolChangeType.Added, item));
    }

    /// <summary>Adds the paths of what a changed znode concerns.</summary>
    private void AddConcerned(PoolView earlier, CacheChange change, SortedSet<ZPath> paths)
    {
        (PoolPart part, string name) = _paths.Find(change.Path);
        if (part is PoolPart.Offer or PoolPart.Quota or PoolPart.Slice)
            paths.Add(change.Path);
        else if (part == PoolPart.Drain)
            paths.Add(_paths.Offer(name));
        if (part != PoolPart.Offer || change.Old is not { } old || old.Stat.Czxid == change.New?.Stat.Czxid)
            return;

        // The host has gone, though there may be another one of its name. Its slices end with it, whether their znodes
        // are deleted already or not.
        foreach (ZNode process in earlier._snapshot.ChildrenOf(_paths.Slices))
        {
            foreach (ZNode slice in earlier._snapshot.ChildrenOf(process.Path)
                .Where(slice => earlier.ItemOf(slice) is SliceView one && one.Host == name))
                paths.Add(slice.Path);
        }
    }

    private IEnumerable<T> Items<T>(IEnumerable<ZNode> parents, Func<string, ZPath> childOf) => parents
        .Select(parent => _snapshot[childOf(parent.Path.Name.ToString())])
        .Select(child => child is { } there ? ItemOf(there) : null).OfType<T>();

    /// <summary>What a znode stands for; null if it is no host, tenant or slice, or counts for nothing.</summary>
    private object? ItemOf(ZNode znode)
    {
        (PoolPart part, string name) = _paths.Find(znode.Path);
        return part switch
        {
            PoolPart.Offer => HostOf(name, PoolCodec.Read(znode.Path, znode.Data.Span, PoolJson.Default.HostRecord)),
            PoolPart.Quota => TenantOf(
                name, PoolCodec.Read(znode.Path, znode.Data.Span, PoolJson.Default.TenantRecord)),
            PoolPart.Slice => SliceEntry.Read(znode) is { } slice ? SliceOf(slice) : null,
            _ => null,
        };
    }

    private HostView HostOf(string name, HostRecord? offer) => new(
        name, offer?.ToResources() ?? PoolResources.None, offer?.Labels ?? [], offer?.Taints ?? [],
        _snapshot[_paths.Drain(name)] is not null);

    private static TenantView TenantOf(string name, TenantRecord? quota) =>
        new(name, quota?.ToQuota() ?? PoolResources.None, quota?.Weight ?? 1);

    private SliceView? SliceOf(SliceEntry slice)
    {
        SliceRecord record = slice.Record;
        if (record is not { Host: { } host, HostSince: { } since }
            || _snapshot[_paths.Offer(host)]?.Stat.Czxid.Value != since)
            return null;
        return new SliceView(
            PoolPaths.IdOf(slice.Path), host, record.Tenant, slice.Held, slice.Priority, record.Group,
            record.KeepMs is not null);
    }
}
