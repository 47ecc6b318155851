using System.Collections.Immutable;
using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Testing;

namespace Coordination.Tests.Recipes.Caching;

/// <summary>
/// A small tree with its whole history, and what a session of it gets: events and answers, each in their order, the
/// events of a change before an answer that shows it. Whoever reads the two may be late with either.
/// </summary>
/// <param name="random">Decides what happens.</param>
/// <param name="tellsZxids">Whether events say by which change.</param>
internal sealed class FoldedTree(SeededRandom random, bool tellsZxids)
{
    public static readonly ZPath Root = "/r";

    private static readonly string[] Names = ["a", "b", "c"];

    private readonly Dictionary<string, long> _deletedAt = [];
    private readonly Queue<WatchEvent> _events = new();
    private readonly Queue<CacheBatch> _asked = new();
    private readonly Queue<CacheBatch.Answer> _answers = new();
    private ImmutableSortedDictionary<string, Stat> _tree =
        ImmutableSortedDictionary.Create<string, Stat>(StringComparer.Ordinal);
    private long _zxid = 1;
    private bool _isBehind;

    /// <summary>The tree after each change.</summary>
    public Dictionary<long, string> History { get; } = new() { [1] = "" };

    public string Now => Text(_tree);

    public bool IsDelivered => _events.Count + _answers.Count == 0;

    public bool IsQuiet => _events.Count + _asked.Count + _answers.Count == 0;

    public static string Text(IEnumerable<ZNode> znodes) =>
        string.Join(", ", znodes.Select(znode => $"{znode.Path}={znode.Stat.Mzxid.Value}"));

    /// <summary>The last change that has deleted a znode at a path; 0 for none.</summary>
    public long DeletedAt(string path) => _deletedAt.GetValueOrDefault(path);

    public void Arm() => _events.Enqueue(new WatchEvent(WatchEventType.Armed, Root, new Zxid(_zxid)));

    /// <summary>One transaction of up to three changes.</summary>
    public void Change()
    {
        _zxid++;
        for (int i = random.Next(1, 4); i > 0; i--)
            ChangeOne();
        History[_zxid] = Now;
    }

    /// <summary>The reader was too slow: what waits is dropped.</summary>
    public void Drop()
    {
        if (_events.Count == 0 || _events.Any(change => change.Type == WatchEventType.Armed))
            return;
        _events.Clear();
        Tell(WatchEventType.Changed, Root, isCoalesced: true);
    }

    public void Ask(CacheBatch batch) => _asked.Enqueue(batch);

    /// <summary>The server answers the oldest request.</summary>
    public void Answer()
    {
        if (!_asked.TryDequeue(out CacheBatch? batch))
            return;
        bool isSync = batch.Requests.Count == 0;
        _answers.Enqueue(new CacheBatch.Answer(
            batch, [.. batch.Requests.Select(Read)], isSync ? new Zxid(_zxid) : null));
        if (_isBehind || isSync)
            _events.Enqueue(new WatchEvent(WatchEventType.Progress, Root, new Zxid(_zxid)));
        _isBehind = false;
    }

    public void Deliver(CacheFold fold)
    {
        if (random.Chance(0.5) && _events.TryDequeue(out WatchEvent? change))
            fold.Add(change);
        else if (_answers.TryDequeue(out CacheBatch.Answer? answer))
            fold.Take(answer);
    }

    private static string Text(ImmutableSortedDictionary<string, Stat> tree) =>
        string.Join(", ", tree.Select(entry => $"{entry.Key}={entry.Value.Mzxid.Value}"));

    private void ChangeOne()
    {
        ZPath path = Root;
        for (int depth = random.Next(3); depth > 0; depth--)
            path /= Names[random.Next(Names.Length)];
        var zxid = new Zxid(_zxid);
        if (!_tree.TryGetValue(path.Value, out Stat stat))
        {
            if (path != Root && !_tree.ContainsKey(path.Parent.Value))
                return;
            _tree = _tree.Add(path.Value, default(Stat) with { Czxid = zxid, Mzxid = zxid });
            CountChild(path, 1);
            Tell(WatchEventType.NodeCreated, path);
        }
        else if (stat.NumChildren == 0 && random.Chance(0.4))
        {
            _tree = _tree.Remove(path.Value);
            _deletedAt[path.Value] = _zxid;
            CountChild(path, -1);
            Tell(WatchEventType.NodeDeleted, path);
        }
        else
        {
            _tree = _tree.SetItem(path.Value, stat with { Mzxid = zxid });
            Tell(WatchEventType.NodeDataChanged, path);
        }
    }

    private void CountChild(ZPath path, int more)
    {
        if (path != Root && _tree[path.Parent.Value] is var parent)
            _tree = _tree.SetItem(path.Parent.Value, parent with { NumChildren = parent.NumChildren + more });
    }

    private void Tell(WatchEventType type, ZPath path, bool isCoalesced = false)
    {
        _events.Enqueue(new WatchEvent(
            type, path, tellsZxids ? new Zxid(_zxid) : null, ConnectionState.Connected, isCoalesced));
        _isBehind = true;
    }

    private OperationResult Read(IRequest request)
    {
        ZPath path = request is GetDataRequest read ? read.Path : ((GetChildrenRequest)request).Path;
        if (!_tree.TryGetValue(path.Value, out Stat stat))
            return new OperationResult(request.OpCode, ErrorCode.NoNode, Body: null);
        Response body = request is GetDataRequest
            ? new GetDataResponse(default, stat)
            : new GetChildrenResponse(
                [.. _tree.Keys.Select(ZPath.Parse).Where(one => one != Root && one.Parent == path)
                    .Select(one => one.Name.ToString())], stat);
        return new OperationResult(request.OpCode, ErrorCode.Ok, body);
    }
}
