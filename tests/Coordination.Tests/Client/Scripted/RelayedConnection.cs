using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Client.Scripted;

/// <summary>
/// Hands on what passes, for a test to look at it or to step in. Nothing is answered at once: as over TCP, every
/// request is a message and so is its answer.
/// </summary>
internal abstract class RelayedConnection : ITransportConnection, IConnectionSink
{
    protected RelayedConnection(ITransport transport, IConnectionSink sink)
    {
        Sink = sink;
        Inner = transport.Open(this);
    }

    protected ITransportConnection Inner { get; }

    protected IConnectionSink Sink { get; }

    public void Connect(in ConnectRequest request) => Inner.Connect(request);

    public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
        where T : struct, IRequest<R>
        where R : Response
    {
        answer = default;
        return false;
    }

    public abstract void Send<T>(in RequestHeader header, in T request)
        where T : struct, IRequest;

    public virtual bool TryProveAlive() => Inner.TryProveAlive();

    public void Pump() => Inner.Pump();

    public virtual void Dispose() => Inner.Dispose();

    public virtual void OnConnected(in ConnectResponse answer) => Sink.OnConnected(answer);

    public virtual void OnAnswer(int xid, in Answer<Response> answer) => Sink.OnAnswer(xid, answer);

    public abstract void OnEvent(WatchEvent change);

    public void OnClosed(CloseReason why) => Sink.OnClosed(why);

    public void OnBatchEnd() => Sink.OnBatchEnd();
}
