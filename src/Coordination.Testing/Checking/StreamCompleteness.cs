using Coordination.Tree.Commands;

namespace Coordination.Testing;

/// <summary>
/// Compares the events of a watch stream with the changes of the tree. The stream must yield every change after it was
/// armed, once and in order, unless it reported that it coalesced changes.
/// </summary>
internal sealed class StreamCompleteness
{
    private readonly ObservedStream _stream;
    private readonly List<WatchEvent> _expected = [];
    private readonly List<(WatchEvent Told, Zxid HappenedBefore)> _coalesced = [];
    private readonly Dictionary<ZPath, Stat?> _existing = [];
    private Zxid? _synced;
    private Zxid _syncedBefore;
    private int _next;

    public StreamCompleteness(ObservedStream stream, IEnumerable<Change> changes)
    {
        _stream = stream;
        Zxid? armed = stream.Events.Count == 0 ? null : stream.Events[0].Zxid;
        foreach (Change change in changes)
        {
            // If one change concerns several children, such as the end of a session, the event may come once, or once
            // for each.
            if (change.Zxid > armed && Translate(change) is { } expected
                && !(expected.Type == WatchEventType.NodeChildrenChanged
                    && IsSame(_expected.LastOrDefault(), expected)))
                _expected.Add(expected);
        }
    }

    /// <summary>Checks the events so far.</summary>
    /// <param name="mustBeUpToDate">Whether the stream must have yielded every change.</param>
    public void Check(bool mustBeUpToDate) => Check(mustBeUpToDate ? new Zxid(long.MaxValue) : null);

    /// <summary>Checks the events so far.</summary>
    /// <param name="told">The stream must have yielded every change up to this one; null for none.</param>
    public void Check(Zxid? told)
    {
        if (_stream.Events.Count == 0 && told is not null)
            throw Broken("was never armed");
        if (_stream.Events.Count == 0)
            return;
        if (_stream.Events[0].Type != WatchEventType.Armed)
            throw Broken($"begins with {_stream.Events[0]}");
        for (int i = 1; i < _stream.Events.Count; i++)
            Take(_stream.Events[i], _stream.HappenedBefore[i]);
        while (_next < _expected.Count && _expected[_next].Zxid <= told)
            Skip(_expected[_next++], before: null);
    }

    private void Take(WatchEvent seen, Zxid happenedBefore)
    {
        switch (seen.Type)
        {
            case WatchEventType.Existing:
                _existing[seen.Path] = seen.Stat;
                return;
            case WatchEventType.Synced:
                (_synced, _syncedBefore) = (seen.Zxid, happenedBefore);
                return;
            case WatchEventType.None:
                return;
            case WatchEventType.Progress:
                while (_next < _expected.Count && _expected[_next].Zxid <= seen.Zxid)
                    Skip(_expected[_next++], seen);
                return;
            case var _ when seen.Coalesced:
                _coalesced.Add((seen, happenedBefore));
                return;
            case WatchEventType.NodeChildrenChanged when _next > 0 && IsSame(_expected[_next - 1], seen):
                return;
        }

        if (seen.Zxid <= _synced)
            throw Broken($"yields {seen}, although it was synced at {_synced}");
        int at = _next;
        while (at < _expected.Count && !IsSame(_expected[at], seen))
            at++;
        if (at == _expected.Count)
            throw Broken($"yields {seen}, which did not happen, or was yielded before");
        while (_next < at)
            Skip(_expected[_next++], seen);
        _next++;
    }

    private void Skip(WatchEvent missing, WatchEvent? before)
    {
        if (!IsShown(missing) && !_coalesced.Exists(coalesced => StandsFor(coalesced.Told, missing)
            && missing.Zxid <= coalesced.HappenedBefore))
            throw Broken($"has a silent gap: {missing} {How(before)}");

        static string How(WatchEvent? before) => before is null ? "never came" : $"is missing before {before}";
    }

    // A coalescing event tells the reader to read again. That read sees every change up to then, also those after the
    // next separate event, and no later change.
    private static bool StandsFor(WatchEvent told, WatchEvent missing) =>
        told.Path == missing.Path || (told.Type == WatchEventType.Changed && missing.Path.IsAtOrBelow(told.Path));

    // The existing znodes are read one after the other while changes go on. So each of them shows another moment.
    private bool IsShown(WatchEvent missing)
    {
        if (missing.Zxid > _syncedBefore)
            return false;
        if (_existing.TryGetValue(missing.Path, out Stat? shown))
            return shown is not { } stat || missing.Zxid <= stat.Mzxid || missing.Zxid <= stat.Pzxid;

        // The znode was missing when it was read. It may have been created again before the reader heard of that.
        List<WatchEvent> since = _expected.FindAll(change =>
            change.Path == missing.Path && change.Zxid >= missing.Zxid && change.Zxid <= _syncedBefore);
        return since.Exists(static change => change.Type == WatchEventType.NodeDeleted)
            || since[^1].Type == WatchEventType.NodeChildrenChanged;
    }

    private WatchEvent? Translate(in Change change)
    {
        if (_stream.IsRecursive)
            return change.Path.IsAtOrBelow(_stream.Path) ? new WatchEvent(change.Type, change.Path, change.Zxid) : null;
        if (change.Path == _stream.Path)
            return new WatchEvent(change.Type, change.Path, change.Zxid);
        bool isChild = change.Path.Parent == _stream.Path && change.Type != WatchEventType.NodeDataChanged;
        return isChild ? new WatchEvent(WatchEventType.NodeChildrenChanged, _stream.Path, change.Zxid) : null;
    }

    private static bool IsSame(WatchEvent? expected, WatchEvent seen) =>
        expected is not null && expected.Type == seen.Type && expected.Path == seen.Path && expected.Zxid == seen.Zxid;

    private CheckFailedException Broken(string how) => new(
        $"The stream of {_stream.Process} on '{_stream.Path}'{(_stream.IsRecursive ? " and below" : "")} {how}. "
        + $"It was opened at {_stream.OpenedAt} and armed at {_stream.Events.FirstOrDefault()?.Zxid}.");
}
