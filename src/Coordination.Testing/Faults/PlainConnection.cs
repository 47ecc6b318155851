using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>
/// A connection that reaches an ensemble by ZooKeeper's plain handshake, as the TCP client's second attempt does. The
/// ensemble sees a third-party client, and the client a third-party server. Answers pass through the codec of the wire,
/// so they lose what ZooKeeper's dialect cannot carry. Only simulations use it, so it takes no lock.
/// </summary>
internal sealed class PlainConnection : ITransportConnection, IConnectionSink
{
    private static readonly ConnectionOrigin Origin = new() { RemembersAnswers = false };

    private readonly IConnectionSink _sink;
    private readonly ITransportConnection _inner;

    // As behind the TCP server, the ensemble gets no xids. Its answers come in the order of the requests.
    private readonly Queue<(int Xid, AskedRequest Asked)> _unanswered = new();

    public PlainConnection(CoordinationEnsemble ensemble, IConnectionSink sink)
    {
        _sink = sink;
        _inner = ensemble.Accept(this, Origin);
    }

    public void Connect(in ConnectRequest request) => _inner.Connect(request);

    // Only the TCP client has such connections, and it completes no call synchronously.
    public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
        where T : struct, IRequest<R>
        where R : Response
    {
        answer = default;
        return false;
    }

    public void Send<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        _unanswered.Enqueue((header.Xid, AskedRequest.Of(WireDialect.Apache, request)));
        _inner.Send(default, request);
    }

    public bool TryProveAlive() => _inner.TryProveAlive();

    public void Dispose() => _inner.Dispose();

    void IConnectionSink.OnConnected(in ConnectResponse answer)
    {
        using var writer = new JuteWriter();
        HandshakeCodec.Write(writer, new ConnectAnswerFrame(answer));
        CheckDecoded(HandshakeCodec.Read(FrameOf(writer), out ConnectAnswerFrame received));
        _sink.OnConnected(received.Response);
    }

    void IConnectionSink.OnAnswer(int xid, in Answer<Response> answer)
    {
        (int clientXid, AskedRequest asked) = _unanswered.Dequeue();
        using var writer = new JuteWriter();
        AnswerEncoder.Write(writer, WireDialect.Apache, clientXid, asked.WireOp, answer);
        CheckDecoded(AnswerDecoder.ReadAnswer(
            FrameOf(writer), WireDialect.Apache, ProtocolLimits.Default, asked, out Answer<Response> received));
        _sink.OnAnswer(clientXid, received);
    }

    // Events are the same in both dialects.
    void IConnectionSink.OnEvent(WatchEvent change) => _sink.OnEvent(change);

    void IConnectionSink.OnClosed(CloseReason why) => _sink.OnClosed(why);

    private static ReadOnlySpan<byte> FrameOf(JuteWriter writer) => writer.WrittenSpan[sizeof(int)..];

    private static void CheckDecoded(DecodeFault fault)
    {
        if (fault != DecodeFault.None)
            throw new InvalidOperationException($"An answer on a plain connection cannot be decoded: {fault}.");
    }
}
