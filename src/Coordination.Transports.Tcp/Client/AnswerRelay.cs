using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Passes the answers and events of one connection to the client, in the order of their arrival. Answers that have
/// arrived together are passed in one call. Only the connection's loop uses it.
/// </summary>
/// <param name="intake">Reads the frames.</param>
/// <param name="asked">The unanswered requests.</param>
/// <param name="gate">Guards them.</param>
/// <param name="sink">The client.</param>
/// <param name="isOver">Whether the connection has ended, so that the client is told nothing more.</param>
internal sealed class AnswerRelay(
    AnswerIntake intake, ClientConnectionRequests asked, Lock gate, IConnectionSink sink, Func<bool> isOver)
{
    /// <summary>The most answers in one call. The client's callers wait for its gate meanwhile.</summary>
    private const int MostAtOnce = 32;

    private readonly (int Xid, Answer<Response> Answer)[] _answers = new (int, Answer<Response>)[MostAtOnce];
    private int _count;

    /// <summary>Why the server will end the connection, if an answer has shown that; otherwise null.</summary>
    public CloseReason? Ending { get; private set; }

    /// <summary>Passes on every complete frame. If it returns a fault, the connection cannot go on.</summary>
    public DecodeFault Take(ReceiveBuffer received)
    {
        FrameStatus status;
        int rounds = 0;
        DecodeFault fault = DecodeFault.None;
        do
        {
            rounds++;
            status = received.TryTakeHead(
                intake.MaxFrameBytes, ReplyHeader.Length, out ReadOnlySpan<byte> frame, out int length);
            if (status == FrameStatus.Complete)
                fault = TakeFrame(frame, length);
        }
        while (status == FrameStatus.Complete && fault == DecodeFault.None);

        TellAnswers();
        if (rounds == 1 && !isOver())
            sink.OnPart();
        return status == FrameStatus.Malformed ? DecodeFault.OverLimit : fault;
    }

    /// <summary>
    /// Takes one answer or event. If an answer cannot be read, only its call ends, and the connection goes on.
    /// </summary>
    /// <param name="frame">The frame, or only its header if it is longer than is accepted.</param>
    /// <param name="length">Length of the whole frame, bytes.</param>
    private DecodeFault TakeFrame(ReadOnlySpan<byte> frame, int length)
    {
        DecodeFault fault = AnswerDecoder.ReadHeader(frame, out ReplyHeader header);
        if (fault != DecodeFault.None)
            return fault;
        if (header.Xid == SpecialXid.Notification)
            return TakeEvent(frame);
        if (header.Xid == PingReceipt.Xid)
            return TakeReceipt(frame);

        ClientConnectionRequests.Entry entry;
        bool isRefusedNext;
        lock (gate)
        {
            if (!asked.TryTake(header.Xid, out entry))
                return DecodeFault.UnexpectedAnswer;
            isRefusedNext = asked.IsRefusedNext;
        }

        if (!entry.IsOwn)
            Add(entry, intake.Read(frame, length, header, entry.Asked));
        if (isRefusedNext)
            AddRefused(header.Zxid);
        return DecodeFault.None;
    }

    private DecodeFault TakeEvent(ReadOnlySpan<byte> frame)
    {
        TellAnswers();
        DecodeFault fault = intake.ReadEvent(frame, out WatchEvent? change);
        if (change is not null && !isOver())
            sink.OnEvent(change);
        return fault;
    }

    private DecodeFault TakeReceipt(ReadOnlySpan<byte> frame)
    {
        TellAnswers();
        DecodeFault fault = PingReceipt.Read(frame, out int number);
        int? xid;
        lock (gate)
            xid = asked.FindPing(number);
        if (fault == DecodeFault.None && xid is not null && !isOver())
            sink.OnReceipt(xid.Value);
        return fault;
    }

    private void AddRefused(Zxid now)
    {
        while (true)
        {
            ClientConnectionRequests.Entry refused;
            lock (gate)
            {
                if (!asked.TryTakeRefused(out refused))
                    return;
            }

            Add(refused, new Answer<Response>(now, ErrorCode.BadArguments, refused.Refusal));
        }
    }

    private void Add(in ClientConnectionRequests.Entry entry, in Answer<Response> answer)
    {
        if (entry.Asked.WireOp == OpCode.CloseSession)
            Ending = CloseReason.SessionClosed;
        else if (entry.Asked.WireOp == OpCode.Auth && answer.Code == ErrorCode.AuthFailed)
            Ending = CloseReason.AuthFailed;
        _answers[_count++] = (entry.Xid, answer);
        if (_count == MostAtOnce)
            TellAnswers();
    }

    private void TellAnswers()
    {
        Span<(int Xid, Answer<Response> Answer)> answers = _answers.AsSpan(0, _count);
        _count = 0;
        if (!answers.IsEmpty && !isOver())
            sink.OnAnswers(answers);
        answers.Clear();
    }
}
