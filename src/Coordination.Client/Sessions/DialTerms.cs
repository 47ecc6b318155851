using Coordination.Internal;
using Coordination.Transports;

namespace Coordination.Sessions;

/// <summary>Decides when a client tries to connect, and on which terms, by the outcome of earlier attempts.</summary>
internal sealed class DialTerms(SessionSettings settings)
{
    /// <summary>
    /// After this number of failed attempts in a row, the client accepts a server without a quorum again, even if it
    /// had found one with a quorum.
    /// </summary>
    private const int MostFailures = 6;

    private int _failures;
    private int _unanswered; // Attempts in a row that no server answered.
    private int _searches; // For a quorum, since a server began to serve the client.
    private bool _isWaiting;
    private bool _hasMetReadOnly; // Whether a server without a quorum has answered an attempt from zero in this round.
    private long? _refusedSince;

    /// <summary>
    /// Whether the client accepts a server that has seen fewer changes than the client. Servers refuse such a client in
    /// the same way as when they have no quorum. If all servers refuse it for a whole time-out, the ensemble may have
    /// started over with less data. The first answer shows whether it has (<see cref="SessionPhase.Preparing"/>).
    /// </summary>
    public bool IsFromZero { get; private set; }

    /// <summary>Whether the client needs a server with a quorum, because it found one or resumes a ticket.</summary>
    public bool NeedsQuorum { get; private set; }

    /// <param name="now">The time of the attempt.</param>
    /// <param name="isInForce">
    /// Whether the client asks for the session in force. Then the server must not be behind.
    /// </param>
    /// <param name="resumed">A session that is not in force, and that the client would go on with; else null.</param>
    public void Next(long now, bool isInForce, SessionId? resumed)
    {
        IsFromZero = !isInForce && _refusedSince is { } since
            && now - since >= SessionTimes.ToTimestamps(settings.TimeoutMs, settings.TimestampsPerSecond);
        NeedsQuorum &= _failures < MostFailures;

        // A server without a quorum cannot tell whether another client's session still stands.
        NeedsQuorum |= resumed is not null && resumed == settings.Resume?.Id;
        if (_isWaiting)
            _unanswered++;
        _isWaiting = true;
    }

    /// <summary>
    /// How long an attempt may take. If there is no session to save, waiting costs nothing. So once no server has
    /// answered in time, each gets more time, because it may be far away or busy. The limit is the time after which its
    /// answer would not prove the session any more.
    /// </summary>
    /// <param name="times">The periods that follow from the session's time-out.</param>
    /// <param name="isUrgent">Whether there is a session to save.</param>
    public long Patience(in SessionTimes times, bool isUrgent)
    {
        long rounds = isUrgent ? 0 : _unanswered / settings.TransportCount;
        return Math.Min(times.SilenceLimit * (rounds + 1), Math.Max(times.SilenceLimit, times.ValidFor));
    }

    /// <summary>Ends a round in which all transports have failed. Returns the delay before the next one.</summary>
    /// <param name="most">The longest delay.</param>
    public long EndRound(long most)
    {
        // That server may accept the client's real zxid. But the other transports had to be asked from zero first.
        if (_hasMetReadOnly)
            (_refusedSince, _hasMetReadOnly) = (null, false);
        Random random = PlantedBugs.IsOn(PlantedBugs.DrawsElsewhere) ? Random.Shared : settings.Random;
        return Backoff.Delay(_failures++, settings.MinReconnectDelay, most, Jitter.Draw(random));
    }

    /// <summary>A server answers requests. The count of failures begins again.</summary>
    public void Heard() => _failures = 0;

    /// <summary>A server closed the connection before it served the client.</summary>
    public void Failed(long now, CloseReason why)
    {
        _isWaiting = false;
        if (why == CloseReason.Refused)
            _refusedSince ??= now;
        else
            _refusedSince = null;
    }

    /// <summary>A server has answered, even if only to say that the session is gone.</summary>
    /// <param name="isReadOnly">Whether it has no quorum. That may have been the reason for the refusals.</param>
    public void Answered(bool isReadOnly)
    {
        _unanswered = 0;
        _hasMetReadOnly |= isReadOnly && IsFromZero;
        _isWaiting = false;
        // An ensemble that has started over does not know the old session either. The next attempt keeps its terms.
        if (!IsFromZero)
            _refusedSince = null;
    }

    /// <summary>A server serves the client.</summary>
    public void Served()
    {
        _refusedSince = null;
        NeedsQuorum = false;
        _searches = 0;
    }

    /// <summary>Returns the transport on which to look for a quorum: the one in use first, then each in turn.</summary>
    public int NextSought(int inUse) => (inUse + _searches++) % settings.TransportCount;

    /// <summary>A server with a quorum was found, while one without serves the client.</summary>
    public void FoundQuorum() => NeedsQuorum = true;
}
