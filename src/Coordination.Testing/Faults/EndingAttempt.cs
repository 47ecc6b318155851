using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>One attempt of a <see cref="SessionEnding"/>: takes a session over by its ticket and closes it.</summary>
internal sealed class EndingAttempt(ITransport transport, SessionTicket ticket, IEnumerable<AuthRequest> credentials)
    : IConnectionSink
{
    private const int TimeoutMs = 10_000;

    private readonly Lock _lock = new(); // The connection takes one call at a time.
    private ITransportConnection? _connection;
    private int? _closingXid;
    private volatile bool _isDone;
    private volatile bool _isOver;

    /// <summary>Whether the session has ended for certain.</summary>
    public bool IsDone => _isDone;

    /// <summary>Whether this attempt has ended, with or without success.</summary>
    public bool IsOver => _isOver;

    public void Start()
    {
        lock (_lock)
        {
            if (_isOver)
                return;
            _connection = transport.Open(this);
            _connection.Connect(
                new ConnectRequest(ticket.Id, ticket.Password, TimeoutMs, Zxid.None, AcceptsReadOnly: false));
        }
    }

    public void Stop()
    {
        lock (_lock)
        {
            _isOver = true;
            _connection?.Dispose();
        }
    }

    public void OnConnected(in ConnectResponse answer)
    {
        if (answer.IsExpired)
        {
            _isDone = true;
            Stop();
            return;
        }

        lock (_lock)
        {
            if (!_isOver)
                SendClose(_connection!, answer.LastXid); // Not null: it has answered.
        }
    }

    public void OnAnswer(int xid, in Answer<Response> answer)
    {
        if (xid != _closingXid)
            return;
        _isDone = answer.Code is ErrorCode.Ok or ErrorCode.SessionExpired;
        Stop();
    }

    public void OnEvent(WatchEvent change)
    {
    }

    public void OnClosed(CloseReason why) => Stop();

    // The xids are above all that the session has used, so no request counts as a retry.
    private void SendClose(ITransportConnection connection, int lastXid)
    {
        int xid = Xids.After(lastXid);
        foreach (AuthRequest identity in credentials)
        {
            connection.Send(new RequestHeader(xid, lastXid), identity);
            xid = Xids.After(xid);
        }

        _closingXid = xid;
        connection.Send(new RequestHeader(xid, lastXid), new CloseSessionRequest());
    }
}
