namespace Coordination.Watches;

/// <summary>
/// How far the first re-arming of a connection has come. Until that request is answered, all events are its replay, in
/// order. So a replay that is cut off continues where it stopped. It completes in the end, even if several connections
/// break during it. Used inside the client's gate only.
/// </summary>
internal sealed class ReplayProgress
{
    private const int MostStalls = 3;

    private int _stalls;
    private Rearming? _first;
    private Zxid _told;
    private Zxid _newest;

    /// <summary>
    /// Whether several connections have broken within the events of one change. Those always begin anew, so the
    /// watches are armed without a replay.
    /// </summary>
    public bool IsStalled => _stalls >= MostStalls;

    /// <summary>A connection serves the session.</summary>
    /// <param name="first">The first request on it that arms watches again; null for none.</param>
    public void Begin(Rearming? first)
    {
        _first = first;
        _told = _newest = first?.Request.RelativeZxid ?? Zxid.None;
    }

    public void OnEvent(Zxid zxid)
    {
        if (_first is null || zxid <= _newest)
            return;

        // One change may fire several events: only that of a later one says that no more follow.
        _told = _newest;
        _newest = zxid;
    }

    public void OnAnswered(Rearming rearming, bool isLast)
    {
        if (isLast)
            _stalls = 0;
        if (ReferenceEquals(_first, rearming))
            _first = null;
    }

    /// <summary>The connection has broken: its watches remember how far they were told.</summary>
    public void End()
    {
        if (_first is not null && _newest > _told)
            _stalls = _told == _first.Request.RelativeZxid ? _stalls + 1 : 0;
        foreach (SharedWatch watch in _first?.Watches ?? [])
            watch.NoteReplayed(_told);
        _first = null;
    }
}
