using Coordination.Requests;

namespace Coordination.Transports;

/// <summary>The client's side of a connection: the transport calls it with answers and events.</summary>
/// <remarks>
/// <para>The transport makes one call at a time and holds no lock during it. Implementations must not run code of the
/// application in a call.</para>
/// <para>Answers and events come in the order in which the ensemble made them. An event comes before every answer that
/// shows its change.</para>
/// </remarks>
public interface IConnectionSink
{
    /// <summary>
    /// Whether the transport may call the sink from within a call to the connection, on the caller's thread. Default:
    /// false. It suits the sink of a server, which only encodes what it gets.
    /// </summary>
    bool TakesAtOnce => false;

    /// <summary>
    /// Whether the client has sent data that the server has not read yet, because all threads that read are busy. Such
    /// a client is not silent. Any thread can read this property.
    /// </summary>
    bool HasUnread => false;

    /// <summary>The server has granted or refused the session: see <see cref="ConnectResponse.IsExpired"/>.</summary>
    void OnConnected(in ConnectResponse answer);

    /// <summary>The answer to a request has come.</summary>
    /// <param name="xid">The xid of the request.</param>
    /// <param name="answer">The answer.</param>
    void OnAnswer(int xid, in Answer<Response> answer);

    /// <summary>Several answers have come together. The default passes each to <see cref="OnAnswer"/>.</summary>
    internal void OnAnswers(ReadOnlySpan<(int Xid, Answer<Response> Answer)> answers)
    {
        foreach ((int xid, Answer<Response> answer) in answers)
            OnAnswer(xid, answer);
    }

    /// <summary>A part of a long answer has come, so the server is not silent.</summary>
    internal void OnPart()
    {
        // Most sinks wait without a limit.
    }

    /// <summary>
    /// The ensemble has heard a ping that has to wait. This proves the session. The answer still comes in its turn.
    /// </summary>
    /// <param name="xid">The xid of the ping.</param>
    internal void OnReceipt(int xid)
    {
        // Without it, a client leaves a busy server sooner.
    }

    /// <summary>A watch has fired. The path is that of the ensemble, and the client removes its chroot.</summary>
    void OnEvent(WatchEvent change);

    /// <summary>
    /// The connection has ended. This is the last call, and it comes once. The outcome of unanswered requests is
    /// unknown.
    /// </summary>
    void OnClosed(CloseReason why);

    /// <summary>
    /// The transport has passed on all answers and events that it has so far. A sink that collects them can send them
    /// now. A transport that never passes on several at once need not call this method.
    /// </summary>
    void OnBatchEnd()
    {
        // Most sinks do not collect.
    }
}
