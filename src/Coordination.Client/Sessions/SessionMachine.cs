using Coordination.Internal;
using Coordination.Transports;

namespace Coordination.Sessions;

/// <summary>
/// Decides everything about a client's sessions and connections, and does no I/O. It takes each input with the time at
/// which it came. Its outputs are carried out in order.
/// </summary>
/// <remarks>
/// The main rule: once the clock has passed <see cref="ValidUntil"/>, the session is over for this client, whatever
/// arrives later. Holders of leases compare clocks too, and already count their leases as lost. The ensemble may keep
/// the session for longer. Then the client deletes what the session held, and uses it as a new one
/// (<see cref="SessionPhase.Preparing"/>).
/// </remarks>
internal sealed class SessionMachine
{
    private readonly SessionSettings _settings;
    private readonly Queue<SessionOutput> _outputs = new();
    private readonly DialTerms _terms;
    private readonly WantedSession _wanted;
    private readonly TransportOrder _order;
    private readonly Heartbeat _heartbeat = new();

    private SessionTimes _times;
    private long _dialledAt;
    private long _dialAt;
    private long _seekAt = long.MaxValue;

    public SessionMachine(SessionSettings settings)
    {
        _settings = settings;
        _wanted = new WantedSession(settings.Resume);
        _terms = new DialTerms(settings);
        _order = new TransportOrder(settings.TransportCount);
        _times = settings.TimesFor(settings.TimeoutMs, remembersAnswers: true);
    }

    /// <summary>The time-out that the client asks for, milliseconds.</summary>
    public int TimeoutMs => _settings.TimeoutMs;

    public SessionPhase Phase { get; private set; }

    /// <summary>Whether the session is to be closed as soon as a server can be told.</summary>
    public bool IsClosing { get; private set; }

    /// <summary>The session in force; null if there is none.</summary>
    public SessionGrant? Session { get; private set; }

    /// <summary>What the server in use has granted; in force once it is prepared.</summary>
    public SessionGrant Granted { get; private set; }

    /// <summary>Whether that is a session that this client has counted as lost.</summary>
    public bool IsLapsed => _wanted.IsLapsed;

    /// <summary>What proves the session that the server in use has granted.</summary>
    public SessionProof Proof { get; } = new();

    /// <summary>Until when the session in force is proven to stand, a timestamp.</summary>
    public long ValidUntil => Proof.ValidUntil;

    /// <summary>When the next tick is due, a timestamp; <see cref="long.MaxValue"/> for never.</summary>
    public long NextDue => Phase switch
    {
        SessionPhase.Dialling => Math.Min(DialDue, ExpiryDue),
        SessionPhase.BackingOff => Math.Min(_dialAt, ExpiryDue),
        SessionPhase.Up or SessionPhase.Preparing => Math.Min(Math.Min(_heartbeat.NextDue, _seekAt), ExpiryDue),
        _ => long.MaxValue,
    };

    private bool IsServed => Phase is SessionPhase.Up or SessionPhase.Preparing;

    private long DialDue => _dialledAt + _terms.Patience(_times, IsUrgent(_dialledAt));

    private long ExpiryDue => Session is null ? long.MaxValue : ValidUntil;

    public bool TryTake(out SessionOutput output) => _outputs.TryDequeue(out output);

    /// <summary>Whether the session in force can no longer be proven by the clock.</summary>
    public bool IsOverdue(long now) => Session is not null && now >= ValidUntil;

    public bool IsSilent(long now) => IsServed && _heartbeat.IsSilent(now);

    public void Start(long now) => Dial(now);

    /// <summary>The ensemble, asked in this process, says that the session stands now.</summary>
    public void Prove(long now)
    {
        if (Session is null && !IsServed)
            return;
        _heartbeat.Heard(now);
        Proof.Confirm(now);
    }

    /// <summary>A request sent on the connection in use was answered.</summary>
    /// <param name="now">When.</param>
    /// <param name="sentAt">When it was sent.</param>
    /// <param name="isCommitted">Whether it was a write that the ensemble has committed.</param>
    public void Answered(long now, long sentAt, bool isCommitted = false)
    {
        if (LoseIfOverdue(now) || !IsServed)
            return;
        if (Phase == SessionPhase.Up)
        {
            _terms.Heard();
            _wanted.Heard();
        }

        _heartbeat.Answered(now, sentAt);
        Proof.Answered(now, sentAt, isCommitted);
    }

    /// <summary>A <see cref="SessionOutputKind.Sync"/> was answered.</summary>
    public void Synced(long now, long sentAt)
    {
        if (LoseIfOverdue(now) || !IsServed)
            return;
        Proof.Synced(now, sentAt);
        CommitIfDue(now);
    }

    public void Tick(long now, long partAt = long.MinValue)
    {
        _heartbeat.HeardPart(partAt, ValidUntil);
        if (LoseIfOverdue(now))
            return;
        if (Phase == SessionPhase.Up && now >= _seekAt)
        {
            _seekAt = now + _times.SilenceLimit;
            _outputs.Enqueue(new SessionOutput(SessionOutputKind.Seek, _terms.NextSought(_order.Current)));
        }

        switch (Phase)
        {
            case SessionPhase.BackingOff when now >= _dialAt:
                Dial(now);
                break;
            case SessionPhase.Dialling when now >= DialDue:
            case SessionPhase.Up or SessionPhase.Preparing when _heartbeat.IsSilent(now):
                LeaveServer(now, isSilent: true);
                break;
            case SessionPhase.Up or SessionPhase.Preparing:
                if (_heartbeat.TryBeat(now))
                    Put(_times.Chain is null ? SessionOutputKind.Ping : SessionOutputKind.Sync);
                break;
            default:
                break; // Woken early.
        }
    }

    public void Connected(long now, in ConnectResponse answer)
    {
        if (LoseIfOverdue(now) || Phase != SessionPhase.Dialling)
            return;

        _terms.Answered(answer.IsReadOnly && !answer.IsExpired);
        SessionId asked = Session?.Ticket.Id ?? _wanted.Ticket?.Id ?? SessionId.None;
        bool isGone = answer.IsExpired || (asked != SessionId.None && answer.Session != asked);
        if (isGone && asked != SessionId.None)
        {
            EndSession();
            Put(SessionOutputKind.HangUp);
            DialOrStop(now);
        }
        else if (isGone || (_terms.IsFromZero && answer.IsReadOnly))
        {
            // A new session was asked for, and none was given; or the server has no quorum, and cannot tell whether the
            // ensemble has begun anew.
            Put(SessionOutputKind.HangUp);
            FailDial(now);
        }
        else
        {
            GoUp(now, answer);
        }
    }

    /// <summary>The granted session is prepared: it holds nothing that the client has counted as lost.</summary>
    /// <param name="now">When.</param>
    /// <param name="isRefused">Whether the server has refused a step. The client then tries again.</param>
    public void Prepared(long now, bool isRefused = false)
    {
        if (Phase != SessionPhase.Preparing)
            return;
        if (now < ValidUntil && !isRefused)
            Serve(SessionOutputKind.Begin);
        else
            LeaveServer(now); // It was refused or took too long: the next attempt has less to do.
    }

    /// <summary>The server in use has no quorum, and another server has one. The client moves there.</summary>
    public void FoundQuorum(long now)
    {
        if (LoseIfOverdue(now) || Phase != SessionPhase.Up || !Granted.IsReadOnly)
            return;
        _terms.FoundQuorum();
        LeaveServer(now);
    }

    /// <summary>The znodes of the lost session could not be deleted. The client begins a new session.</summary>
    public void Abandon(long now)
    {
        if (Phase != SessionPhase.Preparing)
            return;
        _wanted.Forget();
        Put(SessionOutputKind.HangUp);
        DialOrStop(now);
    }

    /// <summary>The connection in use, or being opened, is gone.</summary>
    public void Closed(long now, CloseReason why)
    {
        if (LoseIfOverdue(now))
            return;
        if (why == CloseReason.AuthFailed)
            Stop();
        else if (why is CloseReason.SessionExpired or CloseReason.SessionClosed && (
            Session is not null || _wanted.Ticket is not null))
        {
            EndSession();
            Put(SessionOutputKind.HangUp);
            DialOrStop(now);
        }
        else if (IsServed || Phase == SessionPhase.Dialling)
        {
            if (Phase != SessionPhase.Up)
                _terms.Failed(now, why);
            LeaveServer(now);
        }
    }

    /// <summary>
    /// The client wants to end. It closes the session if it can reach a server, but does not wait for one to come back.
    /// </summary>
    public void BeginClosing(long now)
    {
        IsClosing = true;
        if (Session is null && !IsLapsed)
            Stop();
        else if (Phase == SessionPhase.BackingOff)
        {
            _order.Restart();
            Dial(now);
        }
    }

    public void Stop()
    {
        if (Phase == SessionPhase.Stopped)
            return;
        EndSession();
        if (IsServed || Phase == SessionPhase.Dialling)
            Put(SessionOutputKind.HangUp);
        Phase = SessionPhase.Stopped;
        Put(SessionOutputKind.Stop);
    }

    private void CommitIfDue(long now)
    {
        if (Proof.TakeCommitDue(now))
            Put(SessionOutputKind.Commit);
    }

    private void Put(SessionOutputKind kind) => _outputs.Enqueue(new SessionOutput(kind));

    private void Dial(long now)
    {
        Phase = SessionPhase.Dialling;
        _dialledAt = now;
        _terms.Next(now, isInForce: Session is not null, resumed: IsLapsed ? null : _wanted.Ticket?.Id);
        SessionTicket ticket = Session?.Ticket ?? _wanted.Ticket ?? default;
        _outputs.Enqueue(new SessionOutput(
            SessionOutputKind.Dial, _order.Current, ticket, _terms.IsFromZero, _terms.NeedsQuorum));
    }

    private void LeaveServer(long now, bool isSilent = false)
    {
        if (Phase != SessionPhase.Up)
        {
            Put(SessionOutputKind.HangUp);
            FailDial(now);
            return;
        }

        Put(SessionOutputKind.Suspend);
        if (isSilent && _heartbeat.IsQueued(now))
            _outputs.Enqueue(new SessionOutput(SessionOutputKind.Stay, _order.Current));
        else
            _order.Leave(isSilent);
        if (IsClosing)
            Stop();
        else
            BackOff(now);
    }

    private void DialOrStop(long now)
    {
        if (IsClosing)
            Stop();
        else
            Dial(now);
    }

    // The transports are tried in order without a pause; after the last one there is a pause.
    private void FailDial(long now)
    {
        if (_order.TryNext())
            Dial(now);
        else if (IsClosing)
            Stop();
        else
            BackOff(now);
    }

    /// <summary>Whether the ensemble may still have a session of this client.</summary>
    private bool IsUrgent(long now) => Session is not null || (IsLapsed && now < ValidUntil + _times.ValidFor);

    private void BackOff(long now)
    {
        // While the ensemble may still have the session, several attempts must fit into the time that is left.
        long most = IsUrgent(now) ? _times.HeartbeatEvery : long.MaxValue;
        Phase = SessionPhase.BackingOff;
        _dialAt = now + _terms.EndRound(Math.Min(_settings.MaxReconnectDelay, most));
    }

    private void GoUp(long now, in ConnectResponse answer)
    {
        Granted = Granted.Next(answer);
        _times = _settings.TimesFor(Granted.SafeTimeoutMs, answer.RemembersAnswers);
        _heartbeat.Begin(_times, now);
        _seekAt = long.MaxValue;
        bool isResumed = Session is not null;
        Proof.Begin(_times, _dialledAt, isNew: !isResumed && _wanted.Ticket is null, answer.IsReadOnly);
        if (!isResumed && now >= ValidUntil)
        {
            // The answer came too late to prove the session. In force now, it would lose all that it holds.
            _wanted.AskAgain(Granted.Ticket);
            Put(SessionOutputKind.HangUp);
            DialOrStop(now);
            return;
        }

        if (!isResumed && (IsLapsed || _terms.IsFromZero || (_wanted.Ticket is not null && !answer.RemembersAnswers)))
        {
            Phase = SessionPhase.Preparing;
            Put(SessionOutputKind.Prepare);
            return;
        }

        Serve(isResumed ? SessionOutputKind.Resume : SessionOutputKind.Begin);
        CommitIfDue(now);
    }

    private void Serve(SessionOutputKind how)
    {
        _terms.Served();
        if (how == SessionOutputKind.Begin)
            _wanted.Begun(isPrepared: Phase == SessionPhase.Preparing);
        _wanted.Forget();
        Session = Granted;
        Phase = SessionPhase.Up;
        _seekAt = Granted.IsReadOnly ? _heartbeat.HeardAt : long.MaxValue;
        Put(how);
    }

    private bool LoseIfOverdue(long now)
    {
        if (!IsOverdue(now) || PlantedBugs.IsOn(PlantedBugs.NeverLosesByClock))
            return false;

        SessionTicket ticket = Session!.Value.Ticket; // Not null: it is overdue.
        bool isOnLine = Phase is SessionPhase.Up or SessionPhase.Dialling;
        EndSession();
        _wanted.Lapse(ticket);
        if (IsClosing)
        {
            Stop();
        }
        else if (isOnLine)
        {
            Put(SessionOutputKind.HangUp);
            _order.Restart();
            Dial(now);
        }

        return true;
    }

    private void EndSession()
    {
        _heartbeat.Stop();
        _wanted.Forget();
        if (Session is null)
            return;
        Session = null;
        Proof.HoldNothing();
        Put(SessionOutputKind.Lose);
    }
}
