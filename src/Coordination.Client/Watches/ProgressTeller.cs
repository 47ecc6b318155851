namespace Coordination.Watches;

/// <summary>
/// Tells streams that ask for it up to which change they have received every event. A server sends the events of a
/// change before any answer that shows the change. So each answer confirms all events before it. Used inside the
/// client's gate only.
/// </summary>
internal sealed class ProgressTeller(SharedWatches watches)
{
    // Streams that hear of every sync. Ended streams are removed when the list has doubled.
    private readonly List<WatchStream> _streams = [];
    private int _nextSweep = 16;

    // Streams that received an event after they last heard of their progress. There are two lists, because some streams
    // stay behind.
    private List<WatchStream> _behind = [];
    private List<WatchStream> _told = [];

    /// <summary>Whether a stream waits for an answer that confirms its events.</summary>
    public bool IsAnyBehind => _behind.Count > 0;

    /// <summary>Tells a stream that it is armed.</summary>
    public void Arm(WatchStream stream, Zxid zxid, ConnectionState state)
    {
        stream.Arm(zxid, state);
        if (!stream.HearsEverySync)
            return;
        if (_streams.Count == _nextSweep)
        {
            _streams.RemoveAll(static other => other.Watch is null);
            _nextSweep = Math.Max(16, 2 * _streams.Count);
        }

        _streams.Add(stream);
    }

    /// <summary>Gives a stream an event.</summary>
    public void Give(WatchStream stream, WatchEvent change, long number)
    {
        stream.Receive(change, number);
        if (stream.IncludesProgress)
            FallBehind(stream);
    }

    /// <summary>An answer has come.</summary>
    /// <param name="synced">
    /// The path of the ensemble that a sync was for; null for any other answer. Some streams hear of each sync.
    /// </param>
    /// <param name="isAllTold">Whether all events have come of the changes that answers have shown.</param>
    /// <param name="zxid">The newest change of which all events have arrived.</param>
    /// <param name="state">The state of the connection.</param>
    public void OnAnswered(ZPath? synced, bool isAllTold, Zxid zxid, ConnectionState state)
    {
        if (synced is { } path)
            OnSynced(path);
        if (!IsAnyBehind || !isAllTold)
            return;
        (_told, _behind) = (_behind, _told);
        foreach (WatchStream stream in _told)
        {
            stream.IsBehind = false;
            if (stream.Watch is { } watch)
                Tell(stream, watch, zxid, state);
        }

        _told.Clear();
    }

    /// <summary>A stream does not know all that has happened. It hears with a later answer that it does.</summary>
    public void FallBehind(WatchStream stream)
    {
        if (stream.IsBehind)
            return;
        stream.IsBehind = true;
        _behind.Add(stream);
    }

    private void OnSynced(ZPath path)
    {
        foreach (WatchStream stream in _streams)
            FallBehind(stream);
        if (watches.TryGetPlain(path, out SharedWatch? plain))
            OnSynced(plain);
        if (watches.TryGetRecursive(path.Value, out SharedWatch? recursive))
            OnSynced(recursive);
    }

    private void OnSynced(SharedWatch watch)
    {
        foreach (WatchStream stream in watch.Streams)
        {
            if (stream.IsArmed && stream.IncludesProgress)
                FallBehind(stream);
        }
    }

    private void Tell(WatchStream stream, SharedWatch watch, Zxid zxid, ConnectionState state)
    {
        if (watch.IsHolding || stream.IsReadingExisting)
            FallBehind(stream); // Told with a later answer.
        else
            stream.Receive(new WatchEvent(WatchEventType.Progress, stream.Path, zxid, state), number: 0);
    }
}
