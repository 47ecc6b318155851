using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Apache;

/// <summary>
/// A connection to a server that may keep only one mode for each watched path. In Apache ZooKeeper before 3.9 the last
/// request that watches a path replaces the watch there (ZOOKEEPER-4466). So this never replaces a watch by a narrower
/// one, and derives the events of the narrower watch from those of the wider one. Used inside the client's gate only.
/// </summary>
internal sealed class OneModeConnection(ITransportConnection inner) : ITransportConnection
{
    // The persistent watches, as of the last request sent.
    private readonly Dictionary<ZPath, AddWatchMode> _modes = [];
    private readonly HashSet<ZPath> _refused = [];
    private ZPath? _justTold;

    public void Connect(in ConnectRequest request) => inner.Connect(request);

    public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
        where T : struct, IRequest<R>
        where R : Response => inner.TryExecute(header, request, out answer);

    public void Send<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        switch (request)
        {
            // Only SetWatches can ask for both modes at once.
            case AddWatchRequest { Mode: AddWatchMode.Persistent } add when IsRecursive(add.Path):
                inner.Send(
                    header, new SetWatchesRequest(SetWatchesRequest.NothingMissed, [], [], [], [add.Path], [add.Path]));
                break;
            case AddWatchRequest add:
                _modes[add.Path] = add.Mode;
                inner.Send(header, add);
                break;
            case SetWatchesRequest set:
                inner.Send(header, Widen(set));
                break;
            // The events of a persistent watch fire the one-shot watches on its path too.
            case GetDataRequest { Watch: true } get when Watches(get.Path):
                inner.Send(header, get with { Watch = false });
                break;
            case ExistsRequest { Watch: true } exists when Watches(exists.Path):
                inner.Send(header, exists with { Watch = false });
                break;
            case GetChildrenRequest { Watch: true } children when CoversChildren(children.Path):
                inner.Send(header, children with { Watch = false });
                break;
            default:
                if (request is RemoveWatchesRequest remove)
                    Forget(remove.Path);
                inner.Send(header, request);
                break;
        }
    }

    public bool TryProveAlive() => inner.TryProveAlive();

    public void Dispose() => inner.Dispose();

    /// <summary>Whether the server has a persistent watch at a path.</summary>
    public bool Watches(ZPath path) => _modes.ContainsKey(path);

    /// <summary>An answer has come, so the next event belongs to another change.</summary>
    public void OnAnswered() => _justTold = null;

    /// <summary>The server has refused a persistent watch.</summary>
    /// <param name="path">The path that was to be watched.</param>
    /// <param name="staying">The mode of the watch that is still wanted there; null for none.</param>
    public void OnRefused(ZPath path, AddWatchMode? staying)
    {
        _refused.Add(path);
        if (staying is { } mode)
            _modes[path] = mode;
        else
            Forget(path);
    }

    /// <summary>
    /// Whether a persistent watch was refused at the path. A read that was sent before the refusal may have armed none.
    /// </summary>
    public bool WasRefused(ZPath path) => _refused.Contains(path);

    /// <summary>
    /// The events that an event of the server stands for. A recursive watch reports which child was created or deleted,
    /// but not that the children of its parent changed. If the server has another watch there, it sends that event
    /// itself, as the next one, which is then dropped.
    /// </summary>
    public IReadOnlyList<WatchEvent> Complete(WatchEvent change)
    {
        bool isRepeated = change.Type == WatchEventType.NodeChildrenChanged && change.Path == _justTold;
        _justTold = null;
        if (isRepeated)
            return [];
        if (change.Type is not (WatchEventType.NodeCreated or WatchEventType.NodeDeleted) || change.Path.IsRoot)
            return [change];

        ZPath parent = change.Path.Parent;
        if (!IsRecursive(parent))
            return [change];
        _justTold = parent;
        return [change, change with { Type = WatchEventType.NodeChildrenChanged, Path = parent }];
    }

    private bool IsRecursive(ZPath path) => _modes.GetValueOrDefault(path) == AddWatchMode.PersistentRecursive;

    // A recursive watch gets no event of a child that the client cannot read (CVE-2024-23944). A one-shot watch of
    // children does not disturb it: the server has two tables, and the recursive watch needs only the one for data.
    private bool CoversChildren(ZPath path) => Watches(path) && !IsRecursive(path);

    // Within one request the server arms one-shot watches, then plain ones, then recursive ones. So the widest watch
    // of each path is asked for again.
    private SetWatchesRequest Widen(in SetWatchesRequest set)
    {
        foreach (ZPath path in set.PersistentWatches)
            _modes.TryAdd(path, AddWatchMode.Persistent);
        foreach (ZPath path in set.PersistentRecursiveWatches)
            _modes[path] = AddWatchMode.PersistentRecursive;

        ZPath[] ofData = [.. set.DataWatches, .. set.ExistWatches, .. set.PersistentWatches];
        return set with
        {
            PersistentWatches = [.. set.PersistentWatches.Union(ofData.Concat(set.ChildWatches).Where(CoversChildren))],
            PersistentRecursiveWatches = [.. set.PersistentRecursiveWatches.Union(ofData.Where(IsRecursive))],
        };
    }

    private void Forget(ZPath path)
    {
        _modes.Remove(path);
        if (_justTold == path)
            _justTold = null;
    }
}
