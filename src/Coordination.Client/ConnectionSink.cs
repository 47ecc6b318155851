using Coordination.Requests;
using Coordination.Transports;

namespace Coordination;

/// <summary>
/// The client's end of one connection. It ignores whatever arrives after the client has left the connection.
/// </summary>
internal sealed class ConnectionSink(ClientCore core) : IConnectionSink
{
    private long _partAt = long.MinValue;

    /// <summary>When the last part of a long answer came, a timestamp.</summary>
    public long PartAt => Volatile.Read(ref _partAt);

    public void OnConnected(in ConnectResponse answer) => core.OnConnected(this, answer);

    public void OnAnswer(int xid, in Answer<Response> answer) => core.OnAnswers(this, [(xid, answer)]);

    void IConnectionSink.OnAnswers(ReadOnlySpan<(int Xid, Answer<Response> Answer)> answers) =>
        core.OnAnswers(this, answers);

    void IConnectionSink.OnPart() => Volatile.Write(ref _partAt, core.Clock.GetTimestamp());

    void IConnectionSink.OnReceipt(int xid) => core.OnReceipt(this, xid);

    public void OnEvent(WatchEvent change) => core.OnEvent(this, change);

    public void OnClosed(CloseReason why) => core.OnClosed(this, why);
}
