using Coordination.Requests;

namespace Coordination.Recipes.Caching;

/// <summary>
/// Reads a whole tree that may change meanwhile: level by level, each znode before its children.
/// </summary>
/// <param name="range">The part of the tree to read.</param>
/// <param name="anchor">A change before the first read; an event tells of every change after it.</param>
internal sealed class CacheListing(CacheRange range, Zxid anchor)
{
    private readonly Queue<ZPath> _unread = new([range.Root]);
    private readonly Queue<ZPath> _unlisted = new();
    private int _openCount;

    public Zxid Anchor { get; } = anchor;

    /// <summary>The znodes that have not changed since the anchor, each once, in no particular order.</summary>
    public List<ZNode> Found { get; } = [];

    /// <summary>The bytes of their data.</summary>
    public long DataBytes { get; private set; }

    /// <summary>The number of znodes that are known to exist, or to have existed.</summary>
    public int Count => Found.Count + _unread.Count;

    public bool IsOver => _unread.Count == 0 && _unlisted.Count == 0 && _openCount == 0;

    /// <summary>Returns the next reads; none if they depend on answers that have not come yet.</summary>
    public IReadOnlyList<IRequest> Take(int most)
    {
        var requests = new IRequest[Math.Min(most, _unlisted.Count + _unread.Count)];
        for (int i = 0; i < requests.Length; i++)
        {
            requests[i] = _unlisted.TryDequeue(out ZPath parent)
                ? new GetChildrenRequest(parent) : new GetDataRequest(_unread.Dequeue());
        }

        if (requests.Length > 0)
            _openCount++;
        return requests;
    }

    /// <summary>All reads of a batch were answered.</summary>
    public void Close() => _openCount--;

    /// <summary>Takes a znode that was read; it may have children.</summary>
    public void Add(ZNode znode)
    {
        if (znode.Stat.NumChildren > 0 && range.Lists(znode.Path))
            FindChildren(znode.Path);
        if (znode.Stat.Mzxid > Anchor || !range.Holds(znode.Path))
            return;
        Found.Add(znode);
        DataBytes += znode.Data.Length;
    }

    public void AddChildren(ZPath parent, IReadOnlyList<string> names)
    {
        string prefix = parent.IsRoot ? "/" : parent.Value + "/";
        foreach (string name in names)
        {
            ZPath child = ZPath.Trusted(prefix + name);
            if (range.Holds(child))
                _unread.Enqueue(child);
        }
    }

    private void FindChildren(ZPath parent)
    {
        if (range.KnownPaths is not { } known)
        {
            _unlisted.Enqueue(parent);
            return;
        }

        // A child that does not exist counts like one that was listed and then deleted.
        foreach (ZPath child in known.Where(path => path != range.Root && path.Parent == parent).Order())
            _unread.Enqueue(child);
    }
}
