using Coordination.Requests;
using Coordination.Transports;

namespace Coordination;

/// <summary>
/// The client's end of one connection. It ignores whatever arrives after the client has left the connection.
/// </summary>
internal sealed class ConnectionSink(ClientCore core) : IConnectionSink
{
    public void OnConnected(in ConnectResponse answer) => core.OnConnected(this, answer);

    public void OnAnswer(int xid, in Answer<Response> answer) => core.OnAnswers(this, [(xid, answer)]);

    void IConnectionSink.OnAnswers(ReadOnlySpan<(int Xid, Answer<Response> Answer)> answers) =>
        core.OnAnswers(this, answers);

    public void OnEvent(WatchEvent change) => core.OnEvent(this, change);

    public void OnClosed(CloseReason why) => core.OnClosed(this, why);
}
