using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>
/// One connection with faults. It behaves as TCP does: messages arrive in order and once, and nothing arrives behind a
/// lost message. A connection that lost a message ends sooner or later, at each end by itself. So a request comes twice
/// only as in production: the client sends it again on the next connection, and then the first copy arrives late.
/// </summary>
internal sealed class FaultConnection : ITransportConnection, IConnectionSink
{
    private readonly Lock _lock = new();
    private readonly Lock _farCalls = new(); // The inner connection takes one call at a time; taken before _lock.
    private readonly FaultTransport _transport;
    private readonly IConnectionSink _sink;
    private readonly FaultLane _toFar;
    private readonly FaultLane _toNear;
    private readonly BusyServer _busy;
    private readonly HashSet<int> _pings = [];
    private ITransportConnection? _far;
    private int _steps;
    private int _unanswered;
    private SessionTicket _asked;
    private OpenSessions.Session? _session;
    private bool _isConnected;
    private bool _isForeign;
    private bool _isBroken;
    private bool _isFarClosed;
    private bool _isNearClosed;

    public FaultConnection(FaultTransport transport, ServerEnd server, IConnectionSink sink)
    {
        _transport = transport;
        _sink = sink;
        Server = server;
        _toFar = new FaultLane(_lock, server.TimeProvider, transport.LinkToFar);
        _toNear = new FaultLane(_lock, transport.Near, transport.LinkToNear);
        _busy = new BusyServer(transport, this);
    }

    /// <summary>The server at the far end.</summary>
    public ServerEnd Server { get; }

    /// <summary>The time-out that the ensemble granted the session; zero until the session exists.</summary>
    public TimeSpan SessionTimeout { get; private set; }

    private Faults Faults => _transport.Faults;

    // On Apache ZooKeeper a client is cut off from the ensemble if its server is. The server still answers pings, while
    // the leader expires the session.
    private bool IsAnsweredByFollower => _isForeign && _unanswered == 0 && _transport.LinkToFar.IsCut;

    /// <summary>Connects, or fails to.</summary>
    public void Open()
    {
        lock (_lock)
        {
            if (_transport.IsCut || _transport.IsCrashed || Server.IsGone
                || _transport.Dice.Strikes(FaultKind.RefuseConnection, Faults.RefuseConnection))
            {
                _transport.Tell("cannot connect");
                _isBroken = true;
                _isFarClosed = true;
                _toFar.Cut();
                CloseNear(CloseReason.Unreachable, _transport.DrawPatience());
                return;
            }

            _toFar.Send(OpenFar, _transport.DrawLatency());
        }
    }

    public void Connect(in ConnectRequest request)
    {
        ConnectRequest sent = request;
        _asked = new SessionTicket(request.Session, request.Password);
        _transport.Tell("connects", request.Session.ToString());
        SendToFar(() => _far!.Connect(sent)); // Not null: it was opened by the message before.
    }

    public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
        where T : struct, IRequest<R>
        where R : Response
    {
        lock (_lock)
        {
            answer = default;
            bool isQuiet = _isConnected && _unanswered == 0 && _toFar.IsIdle && _toNear.IsIdle
                && !Server.IsPaused;
            if (!isQuiet || _far is null || !_transport.Random.Chance(Faults.AnswerAtOnce))
                return false;
        }

        lock (_farCalls)
        {
            if (_isFarClosed || !_far.TryExecute(header, request, out answer))
                return false;
            _busy.Show(answer.Zxid);
        }

        _transport.Tell("executes", (IRequest)request, header.Xid);
        return true;
    }

    public void Send<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        if (request is PingRequest && IsAnsweredByFollower)
        {
            int xid = header.Xid;
            SendToNear(() => _sink.OnAnswer(xid, new Answer<Response>(default, ErrorCode.Ok, EmptyResponse.Instance)));
            return;
        }

        RequestHeader sentHeader = header;
        T sent = request;
        lock (_lock)
        {
            _unanswered++;
            if (request is PingRequest)
                _pings.Add(header.Xid);
        }

        if (request is not PingRequest) // Pings are too frequent: they would hide the other events.
            _transport.Tell("sends", (IRequest)request, header.Xid);
        if (request is AuthRequest identity)
            _session?.Credentials.Enqueue(identity);
        if (request is CloseSessionRequest && _session is not null)
            _transport.Sessions.Remove(_session.Ticket);
        SendToFar(() => _busy.Hand(_far!, sentHeader, sent)); // Not null: it was opened by an earlier message.
    }

    // The client and the ensemble are two processes, so the ensemble cannot be asked without a message.
    public bool TryProveAlive() => false;

    public void Dispose()
    {
        lock (_lock)
        {
            if (_isNearClosed)
                return;
            _isNearClosed = true;
            _transport.Tell("closes its connection");
            _toNear.Close();
            CloseFar(losesSent: _transport.Random.Chance(Faults.LoseRequest > 0 ? 0.5 : 0));
        }

        _transport.Forget(this);
    }

    /// <summary>Ends the connection as the end of its process does: messages under way may arrive or be lost.</summary>
    public void Abort()
    {
        lock (_lock)
        {
            _isNearClosed = true;
            _toNear.Close();
            CloseFar(losesSent: _transport.Random.Chance(0.5));
        }
    }

    /// <summary>Breaks it at both ends.</summary>
    public void Break()
    {
        lock (_lock)
        {
            _toFar.Cut();
            _toNear.Cut();
            EndBroken();
        }
    }

    void IConnectionSink.OnConnected(in ConnectResponse answer)
    {
        ConnectResponse received = answer;
        SendToNear(() =>
        {
            _transport.Tell(received.IsExpired
                ? "is told that its session is gone" : "is connected", received.Session.ToString());
            if (received.IsExpired)
                _transport.Sessions.Remove(_asked);
            else
                _session = _transport.Sessions.Add(_transport, new SessionTicket(received.Session, received.Password));
            SessionTimeout = TimeSpan.FromMilliseconds(received.TimeoutMs);
            _isConnected = true;
            _isForeign = !received.RemembersAnswers;
            _sink.OnConnected(received);
        });
    }

    void IConnectionSink.OnAnswer(int xid, in Answer<Response> answer)
    {
        Answer<Response> received = _busy.Translate(xid, answer);
        SendToNear(() =>
        {
            bool isPing;
            lock (_lock)
            {
                _unanswered--;
                isPing = _pings.Remove(xid);
            }

            if (!isPing)
                _transport.Tell("is answered", received.Code, xid);
            _sink.OnAnswer(xid, received);
            if (!isPing)
                _transport.OnAnswered();
        });
        _busy.OnPassedOn(xid);
    }

    void IConnectionSink.OnReceipt(int xid)
    {
        if (!_busy.IsPinged(xid))
            SendToNear(() => _sink.OnReceipt(xid));
    }

    void IConnectionSink.OnEvent(WatchEvent change) => SendToNear(() =>
    {
        _transport.Tell("sees", change, change.Zxid?.Value);
        _sink.OnEvent(change);
    });

    void IConnectionSink.OnClosed(CloseReason why)
    {
        lock (_lock)
        {
            _isFarClosed = true;
            _toFar.Close();
            CloseNear(why, _transport.DrawLatency());
        }
    }

    private void OpenFar()
    {
        lock (_farCalls)
        {
            if (!_isFarClosed)
                _far = _transport.OpenFar(Server, this);
        }
    }

    private void SendToFar(Action deliver)
    {
        lock (_lock)
        {
            if (_isNearClosed || !TakeStep(_toFar, FaultKind.LoseRequest, Faults.LoseRequest))
                return;
            _toFar.Send(() => DeliverToFar(deliver), _transport.DrawLatency());
        }
    }

    private void SendToNear(Action deliver)
    {
        lock (_lock)
        {
            if (_isNearClosed || !TakeStep(_toNear, FaultKind.LoseAnswer, Faults.LoseAnswer))
                return;
            _toNear.Send(() => DeliverToNear(deliver), _transport.DrawLatency());
        }
    }

    private void DeliverToFar(Action deliver)
    {
        lock (_farCalls)
        {
            if (!_isFarClosed)
                deliver();
        }
    }

    private void DeliverToNear(Action deliver)
    {
        lock (_lock)
        {
            if (_isNearClosed)
                return;
        }

        deliver();
    }

    // Counts a message and decides its fate. Returns false if it is lost; then the connection has begun to end.
    private bool TakeStep(FaultLane lane, FaultKind loss, double lossChance)
    {
        if (_isBroken)
            return !lane.IsCut;
        if (++_steps >= Faults.DisconnectAtStep || _transport.Dice.Strikes(FaultKind.Disconnect, Faults.Disconnect))
        {
            _transport.Tell("its connection breaks");
            _toFar.Cut();
            _toNear.Cut();
            EndBroken();
            return false;
        }

        if (!_transport.Dice.Strikes(loss, lossChance))
            return true;
        _transport.Tell(loss == FaultKind.LoseRequest ? "its request is lost" : "an answer to it is lost");
        lane.Cut();
        EndBroken();
        return false;
    }

    // Each end notices this by itself: soon, or only by the silence of the other, which may last longer than a session.
    private void EndBroken()
    {
        if (_isBroken)
            return;
        _isBroken = true;
        bool isSilent = _transport.Random.Chance(Faults.Silence);
        CloseNear(CloseReason.Disconnected, isSilent ? _transport.DrawSilence() : _transport.DrawPatience());
        if (_isFarClosed)
            return;
        if (TryHoldBack())
            _toFar.SendLast(EndFar, _transport.DrawLatency());
        else
            EndFar(after: isSilent ? _transport.DrawSilence() : _transport.DrawPatience());
    }

    // This is the last message that the client gets, whether or not others were lost.
    private void CloseNear(CloseReason why, TimeSpan after)
    {
        if (_isNearClosed)
            return;
        _toNear.End(() => EndNear(why), after);
    }

    private void EndNear(CloseReason why)
    {
        lock (_lock)
        {
            if (_isNearClosed)
                return;
            _isNearClosed = true;
            _toNear.Close();
            CloseFar(losesSent: false);
        }

        _transport.Tell("loses its connection", why.ToString());
        _transport.Forget(this);
        _sink.OnClosed(why);
    }

    private void CloseFar(bool losesSent)
    {
        if (_isFarClosed || _isBroken)
            return;
        _isBroken = true;
        if (losesSent)
            _toFar.Lose();
        else
            TryHoldBack();
        _toFar.SendLast(EndFar, _transport.DrawLatency());
    }

    // Requests of an abandoned connection are still under way while the client repeats them on another.
    private bool TryHoldBack()
    {
        if (_toFar.IsEmpty || !_transport.Random.Chance(Faults.LateRequests))
            return false;
        _transport.Tell("leaves requests behind that come late");
        _toFar.HoldBack(_transport.DrawLateness());
        return true;
    }

    private void EndFar(TimeSpan after) => new DelayedWork(Server.TimeProvider, EndFar).Start(after);

    private void EndFar()
    {
        lock (_farCalls)
        {
            lock (_lock)
            {
                if (_isFarClosed)
                    return;
                _isFarClosed = true;
                _toFar.Close();
            }

            _far?.Dispose();
        }
    }
}
