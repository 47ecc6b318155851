using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Requests;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Brings a decoded request to the ensemble. It is answered at once if no other request of the connection is
/// unanswered: so the thread that received a burst of reads answers them, and the answers leave in one piece.
/// </summary>
internal readonly struct RequestIntake(
    EnsembleConnection ensemble, ServerConnectionRequests requests, SaslExchange? sasl, long receivedAt, int bytes)
    : IRequestReceiver
{
    /// <summary>Decodes a request and passes it on. If the result has a fault, the caller must refuse it.</summary>
    public DecodedRequest Take(ReadOnlySpan<byte> frame, ProtocolLimits limits)
    {
        RequestIntake intake = this;
        DecodedRequest decoded = RequestDecoder.Decode(frame, requests.Dialect, limits, ref intake);

        // The ensemble applies its own limits. It first looks whether a server with higher ones has done the write.
        return decoded.Fault == DecodeFault.OverLimit && requests.Dialect == WireDialect.Coordination
            && RefusedRequest.Read(frame, requests.Dialect, limits) is { } whole && ensemble.IsOverLimit(whole)
            ? RequestDecoder.Decode(frame, requests.Dialect, RefusedRequest.Widen(limits), ref intake)
            : decoded;
    }

    public void OnRequest<T, R>(in RequestHeader header, OpCode wireOp, in T request)
        where T : struct, IRequest<R>
        where R : Response
    {
        if (typeof(T) == typeof(SaslRequest))
        {
            OnSasl(header, ((SaslRequest)(object)request).Token.Span);
            return;
        }

        // Third-party clients restart their xids on every connection, so an xid cannot identify a retry: all become 0.
        RequestHeader own = requests.Dialect == WireDialect.Coordination ? header : default;
        if (typeof(T) == typeof(PingRequest))
            own = own with { Xid = requests.NumberPing() }; // On the wire all pings have the same xid.
        if (requests.Count == 0 && ensemble.TryExecute<T, R>(own, request, out Answer<R> answer))
        {
            requests.WriteNow(header.Xid, wireOp, answer);
            return;
        }

        requests.Expect(new PendingAnswer(header.Xid, wireOp, receivedAt) { Bytes = bytes });
        ensemble.Send(own, request);
    }

    private void OnSasl(in RequestHeader header, ReadOnlySpan<byte> token)
    {
        var answer = new PendingAnswer(header.Xid, OpCode.Sasl, receivedAt);
        if (sasl is null)
        {
            // There are no accounts: refused, and the connection kept, as ZooKeeper does without a JAAS section.
            requests.AnswerInTurn(ensemble, answer with { Code = ErrorCode.AuthFailed });
            return;
        }

        SaslState state = sasl.Take(token, out byte[] reply);
        if (state == SaslState.Challenged)
        {
            requests.AnswerInTurn(ensemble, answer with { Code = ErrorCode.Ok, Body = new SaslResponse(reply) });
            return;
        }

        // The ensemble answers in turn. It ends a connection that has proven nothing, and judges later requests by the
        // identity.
        AuthId? identity = state == SaslState.Proven ? new AuthId("sasl", sasl.UserName) : null;
        requests.Expect(answer with { Body = new SaslResponse(reply) });
        ensemble.Send(requests.Dialect == WireDialect.Coordination ? header : default, new ProvenRequest(identity));
    }
}
