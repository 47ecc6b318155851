using Coordination.Ensemble.Connections;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// The short way of sets and creations. Their data is copied from the received bytes into the tree, or into the log of
/// a replica. Whatever is unusual takes the way of all requests, with the same answer.
/// </summary>
internal struct PlainWrites(
    EnsembleConnection ensemble,
    ReceiveBuffer received,
    ServerConnectionRequests requests,
    ProtocolLimits limits,
    long receivedAt) : IPlainWrites
{
    private Head _peeked;

    public readonly bool IsNext()
    {
        if (received.TryPeek(limits.MaxFrameBytes, out ReadOnlySpan<byte> frame) != FrameStatus.Complete)
            return false;

        var reader = new JuteReader(frame);
        reader.ReadInt32(); // The xid.
        return (OpCode)reader.ReadInt32() is OpCode.SetData or OpCode.Create or OpCode.Create2
            or OpCode.CreateContainer or OpCode.CreateTtl;
    }

    public readonly bool TryExecute() => requests.Count == 0 && TryTake(isLogged: false);

    public readonly bool TrySend() => requests.HasRoom && TryTake(isLogged: true);

    public bool TryPeekSet(out PlainSet set)
    {
        set = default;
        if (!requests.HasRoom || !TryPeek(out _peeked, out JuteReader reader) || _peeked.WireOp != OpCode.SetData)
            return false;
        set = new PlainSet
        {
            Header = _peeked.Own,
            Path = reader.ReadBuffer(limits.MaxPathBytes),
            Data = reader.ReadData(limits),
            Version = reader.ReadInt32(),
        };
        return reader.Fault == DecodeFault.None;
    }

    public readonly void TakeSet()
    {
        Expect(_peeked);
        Skip(_peeked);
    }

    // The reader is left behind the header.
    private readonly bool TryPeek(out Head head, out JuteReader reader)
    {
        if (received.TryPeek(limits.MaxFrameBytes, out ReadOnlySpan<byte> frame) != FrameStatus.Complete)
        {
            head = default;
            reader = default;
            return false;
        }

        reader = new JuteReader(frame) { Lent = received.Lend(frame.Length) };
        int xid = reader.ReadInt32();
        var wireOp = (OpCode)reader.ReadInt32();
        RequestHeader own =
            requests.Dialect == WireDialect.Coordination ? new RequestHeader(xid, reader.ReadInt32()) : default;
        head = new Head(xid, wireOp, own, frame.Length);
        return true;
    }

    private readonly bool TryTake(bool isLogged)
    {
        if (!TryPeek(out Head head, out JuteReader reader))
            return false;

        // Arguments are evaluated from left to right, so the fault is that of the whole request.
        bool isTaken = head.WireOp switch
        {
            OpCode.SetData => TryTake<SetDataRequest, SetDataResponse>(
                head, isLogged, RequestRecords.ReadSetData(ref reader, limits), reader.Fault),
            OpCode.Create or OpCode.Create2 or OpCode.CreateContainer or OpCode.CreateTtl =>
                TryTake<CreateRequest, CreateResponse>(
                    head, isLogged, RequestRecords.ReadCreate(ref reader, head.WireOp, limits), reader.Fault),
            _ => false,
        };
        if (isTaken)
            Skip(head);
        return isTaken;
    }

    private readonly bool TryTake<T, R>(in Head head, bool isLogged, in T request, DecodeFault fault)
        where T : struct, IRequest<R>
        where R : Response
    {
        if (fault != DecodeFault.None)
            return false;
        if (isLogged)
        {
            Expect(head);
            ensemble.Requests.Admit(head.Own, request); // The caller has checked that it parks nothing.
            return true;
        }

        if (!ensemble.TryExecuteInside<T, R>(head.Own, request, out Answer<R> answer))
            return false;
        requests.WriteNow(head.Xid, head.WireOp, answer);
        return true;
    }

    private readonly void Expect(in Head head) =>
        requests.Expect(new PendingAnswer(head.Xid, head.WireOp, receivedAt) { Bytes = head.FrameBytes });

    private readonly void Skip(in Head head) => received.Skip(FrameScanner.PrefixBytes + head.FrameBytes);

    private readonly record struct Head(int Xid, OpCode WireOp, RequestHeader Own, int FrameBytes);
}
