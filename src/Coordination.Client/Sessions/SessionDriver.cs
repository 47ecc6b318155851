using Coordination.Apache;
using Coordination.Calls;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Watches;
using Microsoft.Extensions.Logging;

namespace Coordination.Sessions;

/// <summary>
/// Carries out what a <see cref="SessionMachine"/> decides: connects and disconnects, begins and ends sessions, and
/// sets the one timer. Used inside the client's gate only.
/// </summary>
internal sealed partial class SessionDriver
{
    private readonly ClientCore _core;
    private readonly RequestPipe _pipe;
    private readonly WatchHub _hub;
    private readonly CurrentConnection _current;
    private readonly CoordinationClientOptions _options;
    private readonly IReadOnlyList<ITransport> _transports;
    private readonly ILogger _logger;
    private readonly SessionMachine _machine;
    private readonly SessionTimer _timer;
    private readonly SessionProver _prover;
    private readonly DirectProof _direct;
    private readonly SessionRivalry _rivalry;

    private QuorumProbe? _probe;
    private bool _hasBegunAnew;
    private int _lastXid;
    private ClientSession _session;

    public SessionDriver(
        ClientCore core, RequestPipe pipe, WatchHub hub, CurrentConnection current,
        IReadOnlyList<ITransport> transports, CoordinationClientOptions options, ILogger logger)
    {
        _core = core;
        _pipe = pipe;
        _hub = hub;
        _current = current;
        _transports = [.. transports.Select(static one => (one as ISharedTransport)?.ForOneClient() ?? one)];
        _options = options;
        _logger = logger;
        _machine = new SessionMachine(SessionSettings.For(options, transports, core.Clock));
        _timer = new SessionTimer(core.Clock, core.OnTimer);
        _prover = new SessionProver(pipe, _machine, core.Clock);
        _direct = new DirectProof(_machine, current, pipe, core.Clock, transports);
        _rivalry = new SessionRivalry(core.Clock);
        _session = ClientSession.None(core);
    }

    /// <summary>The session in force, or the last one. May be read outside the gate.</summary>
    public ClientSession Session => Volatile.Read(ref _session);

    /// <summary>Whether that session is in force; inside the gate.</summary>
    public bool IsIn(SessionId session) => _session.Id == session && !_session.IsOver;

    /// <summary>The ephemeral znodes that stay when the client's leases have ended.</summary>
    public KeptEphemerals KeptEphemerals { get; } = new();

    /// <summary>
    /// The reason that calls get when the session ends. It differs from <see cref="CallEnd.SessionLost"/> once the
    /// client itself is ending.
    /// </summary>
    public CallEnd EndedBy { get; private set; } = CallEnd.SessionLost;

    public bool IsEnding => EndedBy != CallEnd.SessionLost;

    public bool IsStopped => _machine.Phase == SessionPhase.Stopped;

    public void Start(long now)
    {
        _machine.Start(now);
        CarryOut(now);
    }

    public void Tick(long now)
    {
        _timer.Fired();
        _direct.AskIfOverdue(now);
        _direct.AskIfSilent(now);
        _machine.Tick(now, _current.PartAt);
        CarryOut(now);
    }

    /// <summary>
    /// Asks an ensemble in this process whether an overdue session stands. False if it does not, or if the ensemble
    /// cannot be asked.
    /// </summary>
    public bool TryProve(ClientSession session, long now)
    {
        if (session != _session || session.IsOver)
            return false;
        _direct.AskIfOverdue(now);
        CarryOut(now);
        bool stands = now < session.ValidUntil;
        _direct.WasDenied |= !stands;
        return stands;
    }

    public void Connected(long now, in ConnectResponse answer)
    {
        _direct.AskIfOverdue(now);
        _lastXid = answer.LastXid;
        _pipe.MaxRequestBytes = answer.MaxRequestBytes;
        _machine.Connected(now, answer);
        CarryOut(now);
    }

    public void Answered(long now, Call call, in Answer<Response> answer)
    {
        _direct.AskIfOverdue(now);
        bool isCommitted = !call.IsRead && CommittedWrites.IsCommitted(call.OpCode, answer.Code);
        bool isMadeUp = answer.Body is CallFailure { WasSent: false, IsRefusal: false }; // No server has heard it.
        if (!isMadeUp)
            _machine.Answered(now, call.SentAt, isCommitted);
        if (isCommitted && answer.Code == ErrorCode.Ok && _machine.Session is { RemembersAnswers: false })
            call.Settle(_prover, answer.Body);
        else if (answer.Code.Outcome() == Outcome.MayHaveHappened
            || answer.Body is CallFailure { WasSent: true, IsRefusal: false })
            call.Doubt(_prover);
        CarryOut(now);
    }

    /// <summary>A ping has got its receipt.</summary>
    public void Confirmed(long now, Call ping) => Answered(now, ping, new(Zxid.None, ErrorCode.Ok, null));

    /// <inheritdoc cref="IHoldingSession.TryHold" />
    public bool TryHold(ClientSession session, ZPath path, long now)
    {
        if (session != _session || session.IsOver)
            return true; // The session itself says that it is over.
        bool isProven = _prover.TryHold(path);
        CarryOut(now);
        return isProven;
    }

    public void FoundQuorum(long now)
    {
        _machine.FoundQuorum(now);
        CarryOut(now);
    }

    public void Closed(long now, CloseReason why)
    {
        if (why == CloseReason.AuthFailed && !IsEnding)
            EndedBy = CallEnd.AuthFailed;
        if (why == CloseReason.Disconnected && _machine.Phase == SessionPhase.Up && !IsEnding
            && _rivalry.Disconnected())
            Log.SessionContested(_logger, _session.Id, SessionRivalry.MostShortConnections);
        _machine.Closed(now, why);
        CarryOut(now);
    }

    /// <summary>The application ends the client. It begins nothing more, and its leases are over.</summary>
    /// <param name="afterLost">Runs when all holders of leases have been told.</param>
    public void BeginEnding(Action afterLost)
    {
        EndedBy = CallEnd.Disposed;
        _pipe.EndWaiting(CallEnd.Disposed);
        if (_session.IsOver)
            afterLost();
        else
            _session.End(afterLost);
    }

    /// <summary>
    /// The application ends a client that has stopped by itself, as its credentials were refused. Later calls say that
    /// it was disposed, and the loops that make them end.
    /// </summary>
    public void EndStopped() => EndedBy = CallEnd.Disposed;

    /// <summary>Closes the session, if a server can be told.</summary>
    public void CloseSession(long now)
    {
        _machine.BeginClosing(now);
        if (_machine.Phase is SessionPhase.Up or SessionPhase.Preparing)
            SendClose();
        CarryOut(now);
    }

    public void Stop(long now)
    {
        _machine.Stop();
        CarryOut(now);
    }

    /// <summary>The server has answered credentials. If it refuses them, the client stops.</summary>
    /// <param name="auth">The credentials.</param>
    /// <param name="code">The answer.</param>
    /// <param name="isNew">Whether later connections are to prove this identity too.</param>
    public void AuthAnswered(AuthCredentials auth, ErrorCode code, bool isNew)
    {
        if (code == ErrorCode.Ok && isNew)
            _current.Remember(auth);
        if (code != ErrorCode.AuthFailed || IsEnding)
            return;
        Log.AuthRefused(_logger, auth.Scheme);
        EndedBy = CallEnd.AuthFailed;
        Stop(_core.Clock.GetTimestamp());
    }

    private void CarryOut(long now)
    {
        while (_machine.TryTake(out SessionOutput output))
            CarryOut(output);
        if (_machine.Session is not null)
            _session.MoveValidUntil(_machine.ValidUntil);
        _timer.Set(_machine.NextDue, now);
    }

    private void CarryOut(in SessionOutput output)
    {
        switch (output.Kind)
        {
            case SessionOutputKind.Dial:
                Dial(output);
                break;
            case SessionOutputKind.HangUp:
                _current.Close();
                break;
            case SessionOutputKind.Begin:
                Begin();
                break;
            case SessionOutputKind.Resume:
                Resume();
                break;
            case SessionOutputKind.Suspend:
                Suspend();
                break;
            case SessionOutputKind.Stay:
                (_transports[output.Transport] as IRotatingTransport)?.Stay();
                break;
            case SessionOutputKind.Lose:
                Lose();
                break;
            case SessionOutputKind.Ping:
                Ping();
                break;
            case SessionOutputKind.Sync:
                _prover.Sync();
                break;
            case SessionOutputKind.Commit:
                _prover.Commit();
                break;
            case SessionOutputKind.Seek:
                _probe?.Dispose();
                _probe = new QuorumProbe(_transports[output.Transport], _machine.TimeoutMs, _core.OnQuorumFound);
                break;
            case SessionOutputKind.Prepare:
                Prepare();
                break;
            default:
                Finish();
                break;
        }
    }

    private void Dial(in SessionOutput output)
    {
        Log.Dialling(_logger, output.Transport, output.Ticket.Id);
        _hasBegunAnew = false;
        _current.Open(_transports[output.Transport], new ConnectRequest(
            output.Ticket.Id, output.Ticket.Password, _machine.TimeoutMs,
            output.FromZero ? Zxid.None : _pipe.Seen.LastZxid, _options.AcceptsReadOnly && !output.NeedsQuorum));
    }

    private void Ping()
    {
        long sentAt = _core.Clock.GetTimestamp();
        if (!_pipe.TryWrite(new PingRequest(), out Answer<EmptyResponse> _))
        {
            _pipe.SendNow(new ControlCall<PingRequest>(new PingRequest(), outlivesConnection: false, static _ => { }));
            return;
        }

        _hub.OnAnswered(synced: null);
        _machine.Answered(sentAt, sentAt);
    }

    // Calls of users wait until the session is in force. The requests of the preparation go before them.
    private void Prepare()
    {
        SessionGrant grant = _machine.Granted;
        _pipe.ContinueAfter(_lastXid, grant.RemembersAnswers);
        Attach(grant, isReserved: true);
        if (IsEnding)
            return;

        if (_machine.IsLapsed)
            Log.SessionCleared(_logger, grant.Ticket.Id);
        bool mayHold = _machine.IsLapsed ? !KeptEphemerals.IsEmpty : grant.Ticket.Id == _options.Resume?.Id;
        new SessionPreparation(
            _pipe, _machine, _core.Clock, KeptEphemerals, hasBegunAnew => _hasBegunAnew = hasBegunAnew)
            .Begin(_machine.IsLapsed, needsCommit: mayHold && grant is { RemembersAnswers: false, IsReadOnly: false });
    }

    private void Begin()
    {
        SessionGrant grant = _machine.Granted;
        _core.Counters.SessionsBegun.AddOne();
        LogBegun(grant);
        if (_hasBegunAnew)
        {
            Log.StartedFromZero(_logger, _pipe.Seen.LastZxid);
            _pipe.Seen.Forget();
        }

        _direct.WasDenied = false;
        SessionId id = grant.Ticket.Id;
        _prover.Begin(isTakenUp: id == _session.Id, isInherited: id != _session.Id && id == _options.Resume?.Id);
        var session = new ClientSession(_core, grant);
        session.MoveValidUntil(_machine.ValidUntil);
        Volatile.Write(ref _session, session);
        if (!_pipe.IsReserved)
            _pipe.ContinueAfter(_lastXid, grant.RemembersAnswers);
        Serve(grant, _pipe.IsReserved ? [] : Attach(grant, isReserved: false));
    }

    private void Resume()
    {
        SessionGrant grant = _machine.Granted;
        Log.SessionResumed(_logger, grant.Ticket.Id);
        _session.Regrant(grant);
        _pipe.Resume(_lastXid, grant.RemembersAnswers);
        Call[] unanswered = Attach(grant, isReserved: IsEnding);
        if (!IsEnding)
            Serve(grant, unanswered);
    }

    // On a new connection identities go out first, then watches, unanswered requests, and waiting ones.
    private Call[] Attach(in SessionGrant grant, bool isReserved)
    {
        Call[] unanswered = _current.Attach(
            grant.RemembersAnswers, isReserved, (auth, code) => AuthAnswered(auth, code, isNew: false));
        if (_machine.IsClosing) // Not IsEnding: holders may not know yet, or another client may take the session.
            SendClose();
        return unanswered;
    }

    private void Serve(in SessionGrant grant, Call[] unanswered)
    {
        _rivalry.Served();
        Publish(grant.IsReadOnly ? ConnectionState.ConnectedReadOnly : ConnectionState.Connected);
        _pipe.Open();
        unanswered = _pipe.SendIdentities(unanswered);
        _hub.Attach(_current.OneMode, _hasBegunAnew);
        _hasBegunAnew = false;
        _pipe.Resend(unanswered);
    }

    private void Suspend()
    {
        foreach (Call call in _pipe.Unanswered)
            call.Doubt(_prover);
        _current.Close();
        _core.Counters.Disconnects.AddOne();
        Log.SessionSuspended(_logger, _session.Id);
        Publish(ConnectionState.Suspended);
    }

    private void Lose()
    {
        _core.Counters.SessionsLost.AddOne();
        if (!IsEnding)
            Log.SessionLost(_logger, _session.Id);
        KeptEphemerals.Lose();
        _session.End();
        _prover.Lose(KeptEphemerals);
        _pipe.EndAll(EndedBy);
        if (!IsEnding)
            Publish(ConnectionState.Lost);
    }

    private void SendClose() => _pipe.SendNow(new ControlCall<CloseSessionRequest>(
        new CloseSessionRequest(), outlivesConnection: false, _ => Stop(_core.Clock.GetTimestamp())));

    private void Finish()
    {
        _probe?.Dispose();
        _timer.Dispose();
        _pipe.EndAll(EndedBy);
        _hub.EndAll(EndedBy);
        Publish(EndedBy == CallEnd.AuthFailed ? ConnectionState.AuthFailed : ConnectionState.Closed);
        Log.ClientStopped(_logger, _core.StateInside);
        _core.Board.End();
        _core.OnStopped();
    }

    private void Publish(ConnectionState state) => _core.Board.Publish(new ConnectionChange(state, _session.Id));
}
