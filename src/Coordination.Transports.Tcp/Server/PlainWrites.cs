using Coordination.Ensemble.Connections;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// The short way of sets and creations. Their data is copied from the received bytes into the tree, or into the log of
/// a replica. Whatever is unusual takes the way of all requests, with the same answer.
/// </summary>
internal readonly struct PlainWrites(
    EnsembleConnection ensemble,
    ReceiveBuffer received,
    ServerConnectionRequests requests,
    ProtocolLimits limits,
    long receivedAt) : IPlainWrites
{
    public bool IsNext()
    {
        if (received.TryPeek(limits.MaxFrameBytes, out ReadOnlySpan<byte> frame) != FrameStatus.Complete)
            return false;

        var reader = new JuteReader(frame);
        reader.ReadInt32(); // The xid.
        return (OpCode)reader.ReadInt32() is OpCode.SetData or OpCode.Create or OpCode.Create2
            or OpCode.CreateContainer or OpCode.CreateTtl;
    }

    public bool TryExecute() => requests.Count == 0 && TryTake(isLogged: false);

    public bool TrySend() => requests.HasRoom && TryTake(isLogged: true);

    private bool TryTake(bool isLogged)
    {
        if (received.TryPeek(limits.MaxFrameBytes, out ReadOnlySpan<byte> frame) != FrameStatus.Complete)
            return false;

        var reader = new JuteReader(frame) { Lent = received.Lend(frame.Length) };
        int xid = reader.ReadInt32();
        var wireOp = (OpCode)reader.ReadInt32();
        RequestHeader own =
            requests.Dialect == WireDialect.Coordination ? new RequestHeader(xid, reader.ReadInt32()) : default;
        var head = new Head(xid, wireOp, own, frame.Length, isLogged);

        // Arguments are evaluated from left to right, so the fault is that of the whole request.
        bool isTaken = wireOp switch
        {
            OpCode.SetData => TryTake<SetDataRequest, SetDataResponse>(
                head, RequestRecords.ReadSetData(ref reader, limits), reader.Fault),
            OpCode.Create or OpCode.Create2 or OpCode.CreateContainer or OpCode.CreateTtl =>
                TryTake<CreateRequest, CreateResponse>(
                    head, RequestRecords.ReadCreate(ref reader, wireOp, limits), reader.Fault),
            _ => false,
        };
        if (isTaken)
            received.Skip(FrameScanner.PrefixBytes + frame.Length);
        return isTaken;
    }

    private bool TryTake<T, R>(in Head head, in T request, DecodeFault fault)
        where T : struct, IRequest<R>
        where R : Response
    {
        if (fault != DecodeFault.None)
            return false;
        if (head.IsLogged)
        {
            requests.Expect(new PendingAnswer(head.Xid, head.WireOp, receivedAt) { Bytes = head.FrameBytes });
            ensemble.Requests.Admit(head.Own, request); // The caller has checked that it parks nothing.
            return true;
        }

        if (!ensemble.TryExecuteInside<T, R>(head.Own, request, out Answer<R> answer))
            return false;
        requests.WriteNow(head.Xid, head.WireOp, answer);
        return true;
    }

    private readonly record struct Head(int Xid, OpCode WireOp, RequestHeader Own, int FrameBytes, bool IsLogged);
}
