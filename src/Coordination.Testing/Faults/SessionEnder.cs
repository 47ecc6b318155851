using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>Takes a session over by its ticket and closes it.</summary>
/// <param name="transport">The way to a server.</param>
/// <param name="ticket">The session.</param>
/// <param name="whenInterrupted">
/// Called if a server was reached, and yet the session may live on. That happens if its owner takes it back first.
/// </param>
internal sealed class SessionEnder(ITransport transport, SessionTicket ticket, Action? whenInterrupted = null)
    : IConnectionSink
{
    private const int TimeoutMs = 10_000;

    private ITransportConnection? _connection;
    private bool _wasInterrupted;

    /// <summary>Whether the session is over for certain.</summary>
    public bool IsDone { get; private set; }

    public void Start()
    {
        _connection = transport.Open(this);
        _connection.Connect(
            new ConnectRequest(ticket.Id, ticket.Password, TimeoutMs, Zxid.None, AcceptsReadOnly: false));
    }

    // The xid is above all that the session has used, so the request does not count as a retry.
    public void OnConnected(in ConnectResponse answer)
    {
        IsDone = answer.IsExpired;
        if (answer.IsExpired)
            _connection?.Dispose();
        else
            _connection?.Send(
                new RequestHeader(Xids.After(answer.LastXid), answer.LastXid), new CloseSessionRequest());
    }

    public void OnAnswer(int xid, in Answer<Response> answer)
    {
        IsDone = answer.Code is ErrorCode.Ok or ErrorCode.SessionExpired;
        End(isInterrupted: !IsDone);
    }

    public void OnEvent(WatchEvent change)
    {
    }

    public void OnClosed(CloseReason why) => End(isInterrupted: !IsDone && why is not CloseReason.Unreachable);

    // A connection may close behind a refusal, and that is one interruption.
    private void End(bool isInterrupted)
    {
        _connection?.Dispose();
        if (isInterrupted && !_wasInterrupted)
        {
            _wasInterrupted = true;
            whenInterrupted?.Invoke();
        }
    }
}
