using Coordination.Ensemble.Requests;
using Coordination.Ensemble.Sessions;
using Coordination.Ensemble.Watches;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// The unanswered requests of one <see cref="EnsembleConnection"/>, in their order (RAFT.md §6.3). A read waits only
/// for earlier writes of its own session, and never sees a later one. Requests behind a barrier wait until the barrier
/// is done.
/// </summary>
internal sealed class EnsembleConnectionRequests(EnsembleConnection connection)
{
    // Writes on their way through the log, and the requests that wait behind them. Always empty if the log orders at
    // once. Null until it is needed, as the next field.
    private Queue<PendingRequest>? _pending;

    // Requests that came before the session stood, behind a barrier, past the limit of unanswered requests, or while
    // the replica holds requests.
    private Queue<WaitingRequest>? _parked;

    private int _unanswered;
    private int _writesInLog;
    private int _receipts; // Since the client has last taken an answer.
    private long _pendingBytes;
    private long _overdrawnBytes; // Of the answers made without room, beyond what they have reserved.
    private bool _isBarred;
    private PendingSyncs _syncs;

    private ServingState State => connection.State;

    /// <summary>Whether every request is answered, and its answer taken.</summary>
    public bool IsEmpty => _unanswered == 0 && _parked is not { Count: > 0 };

    public bool HasWritesInLog => _writesInLog > 0;

    /// <summary>Whether the log has left out a write after the connection was closed. Only the log uses this.</summary>
    public bool AreAbandoned { get; set; }

    /// <summary>Whether the next request would be taken at once, and not be parked.</summary>
    public bool TakesNext => _parked is not { Count: > 0 } && CanTake;

    private bool CanTake => connection.Phase == ConnectionPhase.Open && !_isBarred && !State.Held.AreHeld
        && _unanswered < State.Options.Limits.Outstanding && _pendingBytes < connection.MostWaitingBytes
        && HasRoomForAnswers;

    // Nothing more is read for a client until it has taken most of what was read before.
    private bool HasRoomForAnswers => connection.Outbox.AnswerBytes < connection.MostWaitingBytes;

    /// <summary>
    /// Takes a request, or parks it until it may be taken. Sending never blocks, so the client cannot be made to wait.
    /// If it sends more than may be parked, its connection is closed.
    /// </summary>
    public void Admit<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        if (IsSync(request, out _))
            _syncs.Received++;
        if (typeof(T) == typeof(PingRequest) && connection is { RemembersAnswers: true, Phase: ConnectionPhase.Open }
            && (HasWritesInLog || !TakesNext))
            State.Pings.Add(connection, header.Xid);
        try
        {
            if (TakesNext)
                Take(header, request);
            else if ((_parked?.Count ?? 0) < State.Options.Limits.Waiting)
                (_parked ??= new()).Enqueue(new WaitingRequest<T>(header, request));
            else
                connection.Close(CloseReason.Disconnected);
        }
        catch (OutOfMemoryException)
        {
            OnFullHeap();
        }
    }

    /// <summary>Like <see cref="Admit{T}"/>, for a set that will be neither parked nor refused.</summary>
    public void SendToLog(in RequestHeader header, ReusedSet set)
    {
        try
        {
            _unanswered++;
            long bytes = RequestRules.SizeOf(set);
            var write = new LoggedWrite(connection, header.Xid, endsSession: false) { Bytes = bytes };
            State.Log.TryOrder(RequestRouter.CommandOf(connection, header, set), write, out _, out _);
            Await(write);
        }
        catch (OutOfMemoryException)
        {
            OnFullHeap();
        }
    }

    /// <summary>
    /// A request has broken off for lack of memory, so it will get no answer, and no later one may take effect. Its
    /// client repeats them on a new connection. The application may have filled the heap only for a moment.
    /// </summary>
    public void OnFullHeap()
    {
        State.Refusals.WithoutMemory.Add();
        connection.Close(CloseReason.Disconnected);
    }

    public void Take<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        _unanswered++;
        if (!connection.IsIdentified && !RequestKind.NeedsNoIdentity<T>())
        {
            Zxid now = State.Tree.LastZxid;
            Answer(header.Xid, new Answer<Response>(now, ErrorCode.SessionClosedRequireSaslAuth, null));
            connection.Close(CloseReason.AuthFailed);
            return;
        }

        _isBarred |= IsBarrier<T>();
        if (_pending is { Count: > 0 } && !RequestKind.IsWrite<T>())
            AddPending(new WaitingRequest<T>(header, request) { Bytes = LongAnswer.Expect(connection, request) });
        else
            AnswerInTurn(header, request);
    }

    /// <summary>Answers a request whose turn has come. A write may still have to wait for the log.</summary>
    public void AnswerInTurn<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        if (IsSync(request, out ZPath path) && !State.OrdersAtOnce && !connection.IsReadOnly
            && _syncs.TryBegin(header.Xid, path))
        {
            State.Log.TrySync(connection);
            return;
        }

        if (typeof(T) == typeof(SetWatchesRequest)
            && WatchCatchUp.TryPost(connection, (SetWatchesRequest)(object)request, header.Xid))
        {
            return;
        }

        if (typeof(T) == typeof(ReconfigRequest)
            && Reconfiguration.TryPost(connection, (ReconfigRequest)(object)request, header.Xid))
        {
            return;
        }

        if (!RequestRouter.TryAnswer(connection, header, request, out Answer<Response> answer))
            return; // The log has it.
        if (answer.Code != ErrorCode.Ok)
            answer = answer with { Body = connection.Explain(answer, request) };
        if (RequestKind.IsWrite<T>() && _pending is { Count: > 0 } && !PlantedBugs.IsOn(PlantedBugs.RefusedOutOfTurn))
        {
            // Refused before it came to the log, or remembered. It is answered when the writes before it are.
            var write = new LoggedWrite(connection, header.Xid, endsSession: false);
            write.DecideWithoutLog(answer);
            AddPending(write);
            return;
        }

        ServedSession session = connection.Session!; // Not null: requests are taken while it is open.
        Answer(header.Xid, answer);
        if (IsBarrier<T>())
            _isBarred = false;
        if (typeof(T) == typeof(CloseSessionRequest) && answer.Code == ErrorCode.Ok)
            End(session);
        if (RequestKind.IsAuthentication<T>() && answer.Code == ErrorCode.AuthFailed)
        {
            State.Counters.FailedAuthentications++;
            connection.Close(CloseReason.AuthFailed);
        }
    }

    private void End(ServedSession session)
    {
        if (!session.IsReadOnly)
        {
            State.Sessions.End(session.Id, CloseReason.SessionClosed);
            return;
        }

        connection.Close(CloseReason.SessionClosed);
        State.Sessions.EndReader(session.Id);
    }

    /// <summary>Adds a write that the log has taken, and will hand back.</summary>
    public void Await(LoggedWrite write)
    {
        _writesInLog++;
        AddPending(write);
    }

    private void AddPending(PendingRequest request)
    {
        _pendingBytes += request.Bytes;
        (_pending ??= new()).Enqueue(request);
    }

    /// <summary>
    /// The oldest write on its way is applied, or refused by the log. Answers it, and the requests that waited only for
    /// it.
    /// </summary>
    /// <exception cref="InvalidOperationException">It is not the oldest: a bug of the log.</exception>
    public void OnDecided(LoggedWrite write, in Answer<Response> answer)
    {
        if (connection.Phase != ConnectionPhase.Open)
            return; // Closed while it was on its way: the client was told that its outcome is unknown.
        if (_pending is null || !_pending.TryPeek(out PendingRequest? oldest) || (oldest != write && !oldest.IsReady))
            throw new InvalidOperationException("The log handed back a write that is not the oldest of its session.");
        _writesInLog--;
        write.Decide(answer);
        RenewSession();
        AnswerPending();
    }

    /// <summary>The sync at work is done, or refused by the log.</summary>
    public void OnSynced(ErrorCode code = ErrorCode.Ok)
    {
        if (!_syncs.TryEnd(isDone: code == ErrorCode.Ok, out int xid, out ZPath path))
            return; // The connection was closed meanwhile.
        _isBarred = false;
        RenewSession();
        SyncResponse? body = code == ErrorCode.Ok ? new SyncResponse(path) : null;
        Answer(xid, new Answer<Response>(State.Tree.LastZxid, code, body));
        ReleaseParked();
    }

    /// <summary>A request that was carried out in posted items is done. The requests behind it have waited.</summary>
    public void OnDone(int xid, in Answer<Response> answer)
    {
        _isBarred = false;
        RenewSession();
        Answer(xid, answer);
        ReleaseParked();
    }

    /// <summary>The replica no longer holds requests.</summary>
    public void OnReleased()
    {
        if (_parked is not { Count: > 0 })
            return;
        RenewSession();
        ReleaseParked();
    }

    /// <summary>
    /// Counts the session as heard. A third-party client counts its time-out from the last answer, which may come long
    /// after the request.
    /// </summary>
    public void RenewSession()
    {
        if (connection is { Phase: ConnectionPhase.Open, Session: { } session })
            State.Sessions.MarkHeard(session);
    }

    /// <summary>The client has taken answers.</summary>
    public void OnDelivered(int answers)
    {
        _unanswered -= Math.Min(answers, _unanswered);
        if (answers > 0)
            _receipts = 0;
        AnswerPending();
    }

    // A read cannot wait for room while a later write is in the log, because it would see that write. If such lists
    // have grown far beyond what they have reserved, only closing the connection limits their memory.
    private void AnswerPending()
    {
        while ((HasRoomForAnswers || _writesInLog > 0)
            && _pending is not null && _pending.TryPeek(out PendingRequest? next) && next.IsReady)
        {
            _overdrawnBytes = HasRoomForAnswers ? 0 : _overdrawnBytes + next.MeasureGrowth(connection);
            if (_overdrawnBytes > connection.MostWaitingBytes)
            {
                connection.Close(CloseReason.Disconnected);
                return;
            }

            _pending.Dequeue();
            _pendingBytes -= next.Bytes;
            try
            {
                next.Answer(this);
            }
            catch (OutOfMemoryException)
            {
                OnFullHeap();
            }
        }

        ReleaseParked();
    }

    /// <summary>Whether the client has asked to close its session, and that request was not taken yet.</summary>
    public bool HasParkedClose() =>
        _parked?.Any(static parked => parked is WaitingRequest<CloseSessionRequest>) == true;

    /// <summary>Takes the parked requests that may be taken now.</summary>
    public void ReleaseParked()
    {
        while (_parked is { Count: > 0 } && CanTake)
        {
            if (PlantedBugs.IsOn(PlantedBugs.ParkedOutOfTurn) && _parked.Count > 1)
                _parked.Enqueue(_parked.Dequeue());
            try
            {
                _parked.Dequeue().Take(this);
            }
            catch (OutOfMemoryException)
            {
                OnFullHeap();
            }
        }
    }

    /// <summary>
    /// Forgets all requests: the connection has closed, and the outcome of unanswered ones is unknown.
    /// </summary>
    public void Clear()
    {
        _pending?.Clear(); // Not set to null: a caller may be in the middle of it.
        _parked?.Clear();
        (_unanswered, _writesInLog, _pendingBytes) = (0, 0, 0);
        _syncs = default;
        State.Pings.Remove(connection);
    }

    /// <summary>Tells the client an answer whose turn has come.</summary>
    public void Answer(int xid, in Answer<Response> answer) =>
        State.Enqueue(connection, new OutboundItem(answer.Body, answer.Zxid, xid, answer.Code));

    /// <summary>Gives the receipt for a ping, unless the answer is on its way or the wait is too long.</summary>
    public void Confirm(int xid)
    {
        bool waits = HasWritesInLog || _parked is { Count: > 0 };
        if (!waits || _receipts == WaitingPings.MostReceipts)
            return;
        _receipts++;
        State.Enqueue(connection, new OutboundItem(Receipt.Instance, Xid: xid));
    }

    /// <summary>Whether it is a sync that is carried out, and not refused for its path.</summary>
    private bool IsSync<T>(in T request, out ZPath path)
    {
        path = typeof(T) == typeof(SyncRequest) ? ((SyncRequest)(object)request!).Path : default; // Not null: a struct.
        return typeof(T) == typeof(SyncRequest) && State.Rules.Allows(path);
    }

    /// <summary>
    /// Whether the requests behind it wait until it is done. Re-arming watches and changing members may take a while.
    /// If the log orders later, there are three more barriers. Reads behind a sync must not see later writes. An
    /// authentication decides about the writes behind it. Nothing happens behind the end of a session.
    /// </summary>
    private bool IsBarrier<T>() => typeof(T) == typeof(SetWatchesRequest) || typeof(T) == typeof(ReconfigRequest)
        || (!State.OrdersAtOnce && (typeof(T) == typeof(SyncRequest) || typeof(T) == typeof(CloseSessionRequest)
            || RequestKind.IsAuthentication<T>()));
}
