using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Requests;
using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// The unanswered requests of one <see cref="ServerConnection"/>, in their order; it also writes their answers. A
/// request that the server answers itself waits its turn here too: clients expect answers in the order of their
/// requests. Guarded by the gate of the connection's <see cref="SendBuffer"/>.
/// </summary>
internal sealed partial class ServerConnectionRequests(SendBuffer sends, CoordinationServer server)
{
    // Null until a request has to wait for its answer.
    private Queue<PendingAnswer>? _pending;

    private long _bytes; // Of the unanswered requests.
    private long _share; // Of the server's BufferBudget.
    private int _framesAhead; // Received frames whose paths the ensemble was told.
    private Zxid _toldZxid; // Of the last answer; none before the first.
    private ConnectionCounters _counters = new();
    private bool _knowsReadOnlyFlag;
    private bool _knowsLimits;
    private bool _isOpen; // The answer to the handshake is written, and has a session.
    private int _pings;

    /// <summary>The dialect of both ends; known before the first request.</summary>
    public WireDialect Dialect { get; private set; }

    /// <summary>How long requests and answers may be; known before the first request.</summary>
    public PeerLimits Limits { get; private set; }

    /// <summary>Whether the client reads a <see cref="PingReceipt"/>; known before the first request.</summary>
    public bool KnowsReceipts { get; private set; }

    /// <summary>Requests that are not answered.</summary>
    public int Count => _pending?.Count ?? 0;

    /// <summary>Whether the unanswered requests are below their limits of number and size.</summary>
    public bool HasRoom => Count < server.Options.MaxOutstanding && _bytes < server.Options.MaxBufferedBytes;

    /// <summary>The counters of the connection.</summary>
    public ref ConnectionCounters Counters => ref _counters;

    /// <summary>The answers that the reading loop has written. The loop counts the new ones. May overflow.</summary>
    public WrittenAnswers Written { get; private set; }

    /// <summary>The memory of the requests that are not taken yet.</summary>
    public int UntakenBytes { get; set; }

    /// <summary>Counts the memory of requests and answers; false if the server has no room for it.</summary>
    /// <param name="coming">The bytes of an answer that is about to be written.</param>
    public bool TryCountBytes(long coming) =>
        server.Buffers.TryCount(ref _share, UntakenBytes + _bytes + sends.HeldBytes + coming);

    /// <summary>Stops counting it.</summary>
    public void ReleaseBytes() => server.Buffers.TryCount(ref _share, 0);

    /// <summary>From now on answers have the form that the client has asked for.</summary>
    public void Suit(in ConnectFrame asked)
    {
        _knowsReadOnlyFlag = asked.HasReadOnlyFlag;
        Dialect = WireExtension.DialectOf(asked.Extension);
        Limits = PeerLimits.OfServer(server.Limits.MaxFrameBytes, asked.Extension);
        _knowsLimits = asked.Extension is { MaxFrameBytes: > 0 };
        KnowsReceipts = asked.Extension?.Has(WireExtension.PingReceipts) == true;
    }

    /// <summary>
    /// Whether these received bytes may begin with a ping that is taken without <see cref="HasRoom"/>. A busy client
    /// uses all its room, and its heartbeat would get no receipt.
    /// </summary>
    public bool HasRoomForPing(ReadOnlySpan<byte> received) => KnowsReceipts
        && Count < server.Options.MaxOutstanding + WaitingPings.MostReceipts
        && PingFrame.MayBegin(received);

    /// <summary>Counts a ping, and returns its number for a <see cref="PingReceipt"/>.</summary>
    public int NumberPing() => unchecked(++_pings);

    /// <summary>Writes the answer to the handshake; returns its bytes.</summary>
    public int Greet(in ConnectResponse answer)
    {
        WireExtension? extension =
            Dialect == WireDialect.Apache ? null : WireExtension.Remembering(answer.RemembersAnswers);
        if (_knowsLimits)
            extension = extension?.Taking(Limits.MaxRequestBytes);
        int before = sends.Writer.Length;
        HandshakeCodec.Write(sends.Writer, new ConnectAnswerFrame(answer, _knowsReadOnlyFlag, extension));
        _counters.CountUnasked();
        return sends.Writer.Length - before;
    }

    /// <summary>The session stands. Writes the server's own answers that have waited for it.</summary>
    public void Open()
    {
        _isOpen = true;
        if (_pending is not null && _pending.TryPeek(out PendingAnswer oldest))
        {
            WrittenAnswers written = WriteOwn(default);
            server.Counters.CountAnswers(ref _counters, server.Options.TimeProvider, oldest.ReceivedAt, written);
        }
    }

    /// <summary>Adds a request that the ensemble will answer, after all earlier ones.</summary>
    public void Expect(in PendingAnswer request)
    {
        (_pending ??= new()).Enqueue(request);
        _bytes += request.Bytes;
    }

    /// <summary>Writes an answer that was made at once, while no earlier request is unanswered.</summary>
    public void WriteNow<R>(int xid, OpCode wireOp, in Answer<R> answer)
        where R : Response => Written = Written.With(wireOp, Put(xid, wireOp, answer));

    /// <summary>
    /// Takes the requests that come next, if they are <see cref="PlainGets"/> or <see cref="PlainWrites"/>. Returns
    /// their number.
    /// </summary>
    public int AnswerPlain(EnsembleConnection connection, ReceiveBuffer received, long receivedAt)
    {
        if (_framesAhead == 0 && ComingRequests.AreWanted(connection.State))
            _framesAhead = ComingFrames.Tell(connection.State, received.Waiting, Dialect);

        var gets = new PlainGets(received, this, sends, server.Options.HighWaterBytes);
        int taken = connection.ShortWays.AnswerGets(ref gets);
        if (taken == 0)
        {
            var writes = new PlainWrites(connection, received, this, server.Limits, receivedAt);
            taken = connection.ShortWays.ExecuteWrites(ref writes);
        }

        // If none was taken, the caller takes one frame.
        _framesAhead = Math.Max(0, _framesAhead - Math.Max(1, taken));
        return taken;
    }

    /// <summary>Writes the answer to a get, while no earlier request is unanswered.</summary>
    public void WriteData(int xid, Zxid zxid, ReadOnlyMemory<byte> data, in Stat stat)
    {
        _toldZxid = zxid;
        _counters.CountAnswer(xid, OpCode.GetData, zxid);
        int bytes = AnswerEncoder.WriteData(sends.Writer, xid, zxid, data, stat);
        Written = Written.With(OpCode.GetData, sizeof(int) + bytes);
    }

    /// <summary>
    /// Adds a request that the server answers itself, after all earlier ones. A client takes each answer as proof of
    /// its session. So the request is a sign of life, and gets no answer if the ensemble has closed the connection.
    /// </summary>
    public void AnswerInTurn(EnsembleConnection ensemble, in PendingAnswer request)
    {
        if (!ensemble.TryHearUngated())
            return;
        Expect(request);
        if (_isOpen)
            Written = WriteOwn(Written);
    }

    /// <summary>
    /// Writes the ensemble's answers to the oldest requests, and counts them. It writes the first item, and stops at
    /// one that is no answer or has no room. Returns the number of answers.
    /// </summary>
    /// <exception cref="InvalidOperationException">Nothing is unanswered: a bug of the ensemble.</exception>
    public int Write(ReadOnlySpan<OutboundItem> items)
    {
        // The budget does not count the buffers that growing by steps leaves behind.
        if (items[0].Bytes > BufferBudget.FreeBytes)
            sends.Writer.MakeRoom((int)Math.Min(AnswerLength.AtLeast(items[0].Answer.Body), Limits.MaxAnswerBytes));
        TimeProvider time = server.Options.TimeProvider;
        var together = default(WrittenAnswers); // The answers to requests that were received together.
        long receivedAt = 0;
        int taken = 0;
        do
        {
            PendingAnswer request = _pending is { Count: > 0 }
                ? _pending.Dequeue()
                : throw new InvalidOperationException("The ensemble has answered, but no request is unanswered.");
            _bytes -= request.Bytes;
            if (request.ReceivedAt != receivedAt)
            {
                server.Counters.CountAnswers(ref _counters, time, receivedAt, together);
                (receivedAt, together) = (request.ReceivedAt, default);
            }

            Answer<Response> answer = items[taken++].Answer;
            answer = request.Body is null ? answer : answer with { Body = request.Body };
            together = WriteOwn(together.With(request.WireOp, Put(request.Xid, request.WireOp, answer)));
        }
        while (taken < items.Length && items[taken].IsAnswer
            && sends.WaitingBytes + items[taken].Bytes < server.Options.HighWaterBytes);

        server.Counters.CountAnswers(ref _counters, time, receivedAt, together);
        return taken;
    }

    /// <summary>Writes an event; returns its bytes.</summary>
    public int Write(WatchEvent change)
    {
        _counters.CountUnasked();
        return sizeof(int) + AnswerEncoder.WriteEvent(sends.Writer, change);
    }

    /// <summary>Writes the receipt for a ping; returns its bytes.</summary>
    public int WriteReceipt(int number)
    {
        _counters.CountUnasked();
        return sizeof(int) + PingReceipt.Write(sends.Writer, number);
    }

    private int Put<R>(int xid, OpCode wireOp, in Answer<R> answer)
        where R : Response
    {
        _toldZxid = answer.Zxid;
        _counters.CountAnswer(xid, wireOp, answer.Zxid);
        int start = sends.Writer.Length;

        // As in ZooKeeper. The client for Go authenticates, and then arms its watches again from the latest zxid. With
        // a newer one it would miss events.
        bool tellsNoZxid = wireOp is OpCode.Auth or OpCode.Sasl && Dialect == WireDialect.Apache;
        int bytes = tellsNoZxid
            ? AnswerEncoder.Write(sends.Writer, Dialect, xid, wireOp, answer with { Zxid = new Zxid(0) })
            : AnswerEncoder.Write(sends.Writer, Dialect, xid, wireOp, answer);
        if (bytes > Limits.MaxAnswerBytes && answer.Body is MultiResponse { Reason: not null } refused)
        {
            // The client must hear that nothing happened, even if there is no room for the reason.
            sends.Writer.Truncate(start);
            var plain = new Answer<MultiResponse>(answer.Zxid, answer.Code, refused with { Reason = null });
            bytes = AnswerEncoder.Write(sends.Writer, Dialect, xid, wireOp, plain);
        }

        CallFailure? failure = bytes > Limits.MaxAnswerBytes
            ? CallFailures.AnswerTooLong(bytes, Limits.MaxAnswerBytes)
            : (Response?)answer.Body as CallFailure;
        if (failure is not null && Dialect == WireDialect.Coordination)
        {
            ErrorCode code = failure.IsRefusal ? answer.Code : ErrorCode.MarshallingError;
            bytes = ErrorReason.Replace(
                sends.Writer, start, new ReplyHeader(xid, answer.Zxid, code), failure.Reason);
        }
        else if (failure is { IsRefusal: false } && server.Lines.LongAnswer.IsDue(out long omitted))
        {
            Log.LongAnswer(server.Logger, wireOp, failure.Reason, omitted); // This client gets only the code.
        }

        return sizeof(int) + bytes;
    }

    // These answers do not pass the ensemble's outbox, so they can overtake events. They must not tell a newer zxid:
    // after a disconnect the client would re-arm its watches from there, and miss those events.
    private WrittenAnswers WriteOwn(WrittenAnswers written)
    {
        while (_pending is not null && _pending.TryPeek(out PendingAnswer oldest) && oldest.Code is { } code)
        {
            _pending.Dequeue();
            _bytes -= oldest.Bytes;
            var answer = new Answer<Response>(_toldZxid, code, oldest.Body);
            written = written.With(oldest.WireOp, Put(oldest.Xid, oldest.WireOp, answer));
        }

        return written;
    }
}
