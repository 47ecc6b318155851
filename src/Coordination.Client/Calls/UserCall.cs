using System.Threading.Tasks.Sources;
using Coordination.Apache;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Watches;
using Coordination.Work;

namespace Coordination.Calls;

/// <summary>
/// A request that a caller awaits. Its answer or its end decides it, once, inside the gate. The caller continues in a
/// posted item.
/// </summary>
internal sealed class UserCall<T, R, TOut> : Call, IValueTaskSource<TOut>, IThreadPoolWorkItem
    where T : struct, IRequest<R>
    where R : Response
{
    // Shared generic code would box the request for this test at each call.
    private static readonly bool IsReadRequest = default(T) is IReadRequest<R> or SyncRequest;

    private readonly ClientCore _core;
    private readonly T _request;
    private readonly ZPath _path;
    private readonly Projection<R, TOut> _project;
    private readonly OneShotArming? _arming;

    // Continuations run inside Execute, which is a posted item (STYLE.md §6): synchronous on purpose.
    private ManualResetValueTaskSourceCore<TOut> _source;
    private Answer<Response> _answer;
    private long _eventsBefore;
    private Exception? _error;
    private bool _isDecided;
    private readonly int _waitingThread = WaitingThread.CurrentId;
    private CancellationToken _lost;
    private CancellationTokenRegistration _cancellation;
    private ITimer? _deadline;

    public UserCall(
        ClientCore core, in T request, ZPath path, Projection<R, TOut> project, OneShotArming? arming, int bytes)
    {
        _core = core;
        _request = request;
        _path = path;
        _project = project;
        _arming = arming;
        Bytes = bytes;
        if (Trace is { } trace)
            trace.MadeAt = core.Clock.GetTimestamp();
    }

    public override bool IsRead => IsReadRequest;

    public override bool IsAwaited => !_isDecided;

    public override OpCode OpCode => _request.OpCode;

    public override ZPath? SyncedPath => _request is SyncRequest sync ? sync.Path : default(ZPath?);

    /// <summary>What the caller awaits.</summary>
    public ValueTask<TOut> Task => new(this, _source.Version);

    /// <summary>
    /// Lets a token and a deadline end the waiting. Called outside the gate, before the call is submitted.
    /// </summary>
    public void GiveUpOn(CancellationToken cancellationToken, TimeSpan? deadline, TimeProvider clock)
    {
        if (deadline is { } time)
        {
            _deadline = clock.CreateOwnTimer(
                static state => ((UserCall<T, R, TOut>)state!).OnDeadline(), // Not null: it is the state handed over.
                this,
                time,
                Timeout.InfiniteTimeSpan);
        }

        if (cancellationToken.CanBeCanceled)
        {
            _cancellation = cancellationToken.UnsafeRegister(
                static (state, token) => ((UserCall<T, R, TOut>)state!).OnCanceled(token), this); // Not null, as above.
        }
    }

    /// <summary>Its caller does not await it any more.</summary>
    public void Abandon() => _core.Withdraw(this, static call => call.End(CallEnd.NotConnected));

    public override void OnSubmitted()
    {
        if (_arming is not null && !_isDecided)
            _core.OneShots.Ask(_arming);
    }

    public override void SendOn(ITransportConnection connection, in RequestHeader header) =>
        connection.Send(header, _request);

    public override void Answer(in Answer<Response> answer, long eventsBefore)
    {
        try
        {
            _arming?.Answered(answer, _path);
        }
        catch (OutOfMemoryException error)
        {
            Decide(error); // The table of watches could not grow. Nothing else would end this call.
            return;
        }

        _answer = answer;
        _eventsBefore = eventsBefore;
        EndTrace(answer.Code);
        Decide(null);
    }

    public override void Settle(SessionProver prover, Response? body) =>
        CommittedWrites.Note(prover, _request, body, IsForPlace);

    public override void Doubt(SessionProver prover)
    {
        if (!IsForPlace)
            CommittedWrites.NoteDoubt(prover, _request);
    }

    public override void End(CallEnd end)
    {
        if (PlantedBugs.IsOn(PlantedBugs.SuccessOnConnectionLoss)
            && WasSent && !IsRead && (end is CallEnd.ConnectionLost or CallEnd.SessionLost))
            Decide(null);
        else if ((PlantedBugs.IsOn(PlantedBugs.LostWriteDidNotHappen) && end is CallEnd.SessionLost)
            || (PlantedBugs.IsOn(PlantedBugs.LostAclDidNotHappen) && typeof(T) == typeof(SetAclRequest)))
            Decide(CallEnds.Describe(end, mayHaveHappened: false, WasSent, _path));
        else
            Decide(CallEnds.Describe(end, mayHaveHappened: WasSent && !IsRead, WasSent, _path));
    }

    void IThreadPoolWorkItem.Execute()
    {
        // A caller who gets this exception must find the session's token cancelled. The item that cancels it was posted
        // before this one, but may run after it.
        if (_lost.CanBeCanceled && !_lost.IsCancellationRequested)
        {
            Post();
            return;
        }

        _cancellation.Unregister();
        _deadline?.Dispose();
        TOut result = default!; // Used only if there is no error: then the projection has set it.
        Exception? error = _error ?? Project(out result);
        Trace?.Tell(error);
        if (error is not null)
            _source.SetException(error);
        else
            _source.SetResult(result);
    }

    TOut IValueTaskSource<TOut>.GetResult(short token) => _source.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<TOut>.GetStatus(short token) => _source.GetStatus(token);

    void IValueTaskSource<TOut>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _source.OnCompleted(continuation, state, token, flags);

    private Exception? Project(out TOut result)
    {
        if (WasSentBefore && !IsRead && CallEnds.OfRepeatedWrite(OpCode, _answer.Code, _path) is { } unknown)
        {
            result = default!; // Not used, because there is an error.
            return unknown;
        }

        if (_answer.Body is CallFailure failure)
        {
            result = default!; // Not used, because there is an error.
            return CallEnds.Describe(failure, _answer.Code, isWrite: !IsRead, WasSentBefore, _path);
        }

        var answer = new Answer<R>(_answer.Zxid, _answer.Code, _answer.Body as R);
        return _project(new Answered<R>(answer, _path, _core.Chroot, _eventsBefore), out result);
    }

    private void Decide(Exception? error)
    {
        if (_isDecided)
            return;
        _isDecided = true;
        if (_arming is not null)
            _core.OneShots.EndAsking(_arming);
        _error = error;
        bool isOfEarlierSession = Within is { } within && within != _core.Session.Id;
        if (error is SessionExpiredException && !isOfEarlierSession)
            _lost = _core.Session.Lost;
        if (error is not null)
        {
            _arming?.Watch.TryFail(error);
            EndTrace(code: null);
        }

        Post();
    }

    // Called before the item is posted, because the item reports the trace.
    private void EndTrace(ErrorCode? code) =>
        Trace?.Ended(this, code, _core.Clock.GetTimestamp(), _core.Clock, _core.Counters);

    private void Post()
    {
        bool isUsual = _error is null && _waitingThread == 0;
        (isUsual ? _core.Answered : WaitingThread.For(_core.Scheduler, _waitingThread)).Post(this);
    }

    private void OnDeadline() => _core.Withdraw(this, static call => call.End(CallEnd.DeadlinePassed));

    private void OnCanceled(CancellationToken token) =>
        _core.Withdraw(this, call => ((UserCall<T, R, TOut>)call).Decide(new OperationCanceledException(token)));
}
