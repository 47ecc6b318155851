namespace Coordination.Sessions;

/// <summary>Decides when the server in use gets a heartbeat, and whether it has fallen silent.</summary>
internal sealed class Heartbeat
{
    private SessionTimes _times;
    private long _dueAt;
    private long _partAt;
    private long _validUntil;
    private long? _unansweredSince;

    /// <summary>When the server was last heard from, a timestamp.</summary>
    public long HeardAt { get; private set; }

    /// <summary>When a heartbeat is due, or the server counts as silent, a timestamp.</summary>
    public long NextDue => _unansweredSince is null ? _dueAt : SilentAt;

    // The server must have had time to answer a heartbeat. If this process was paused, the silence was its own.
    private long SilentAt => _unansweredSince is { } sent
        ? Math.Max(EndOfPatience(sent), sent + _times.HeartbeatEvery)
        : long.MaxValue;

    /// <summary>A server begins to serve the session.</summary>
    public void Begin(in SessionTimes times, long now)
    {
        _times = times;
        _dueAt = now + times.HeartbeatEvery;
        HeardAt = now;
        Stop();
    }

    /// <summary>Stops waiting for an answer.</summary>
    public void Stop() => _unansweredSince = null;

    public void Heard(long now) => HeardAt = now;

    /// <summary>Notes when the last part of a long answer came, and until when the session is proven.</summary>
    public void HeardPart(long at, long validUntil) => (_partAt, _validUntil) = (at, validUntil);

    public void Answered(long now, long sentAt)
    {
        HeardAt = now;
        if (_unansweredSince <= sentAt)
            Stop();
    }

    public bool IsSilent(long now) => now >= SilentAt;

    /// <summary>Whether the server still sends, so that the heartbeat only waits behind other answers.</summary>
    public bool IsQueued(long now) =>
        _times.Chain is null && now < Math.Max(HeardAt, _partAt) + (_times.HeartbeatEvery / 4);

    /// <summary>Whether to send a heartbeat now.</summary>
    public bool TryBeat(long now)
    {
        if (_unansweredSince is not null || now < _dueAt)
            return false;
        _dueAt = now + _times.HeartbeatEvery;
        _unansweredSince = now;
        return true;
    }

    // A server that sends answers is not silent. But the heartbeat waits behind them, so the client leaves in time
    // to prove the session on a new connection. On Apache ZooKeeper a healthy proof is often that short already.
    private long EndOfPatience(long sent)
    {
        long usual = HeardAt + _times.SilenceLimit;
        if ((_partAt < sent - _times.HeartbeatEvery && HeardAt <= sent) || _times.Chain is not null)
            return usual;
        return Math.Min(Math.Max(usual, _partAt + _times.SilenceLimit), _validUntil - (_times.ValidFor / 4));
    }
}
