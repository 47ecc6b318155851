using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Tracking;

/// <summary>
/// One run of a check. The check belongs to the application: it may throw, block its thread, ignore its token, or need
/// a thread of a full pool. None of that delays the result for long.
/// </summary>
internal sealed class CheckRun
{
    private readonly TrackedCheck _check;
    private readonly TimeProvider _clock;
    private readonly IWorkScheduler _pool;
    private readonly IWorkScheduler _scheduler;
    private readonly Completion<CheckResult> _result;
    private readonly CancellationTokenSource _end = new();
    private volatile bool _isOver;
    private bool _isLate; // Used by the timer alone.

    /// <param name="check">The check.</param>
    /// <param name="clock">The clock of its time limit.</param>
    /// <param name="scheduler">Runs the check and continues the caller, both without the pool.</param>
    public CheckRun(TrackedCheck check, TimeProvider clock, IWorkScheduler scheduler)
    {
        _check = check;
        _clock = clock;
        _pool = WorkScheduler.For(clock);
        _scheduler = scheduler;
        _result = new Completion<CheckResult>(_scheduler);
    }

    /// <summary>Whether the check has returned. It can do so long after the result.</summary>
    public bool IsOver => _isOver;

    /// <summary>Runs the check. Whatever goes wrong is a failure of the condition. Call it once.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public async ValueTask<CheckResult> RunAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _result.CancelWith(cancellationToken);
        using ITimer limit = _clock.CreateOwnTimer(
            static state => ((CheckRun)state!).OnLate(), // Not null: it is the state passed in.
            this, _check.Timeout, _check.Timeout);
        _scheduler.PostApart(new ActionWorkItem(() => _ = CheckAsync()));
        try
        {
            return await _result.Task.ConfigureAwait(false);
        }
        finally
        {
            if (!_isOver)
                _scheduler.PostApart(new ActionWorkItem(Abandon));
        }
    }

    private async Task CheckAsync()
    {
        CheckResult result;
        try
        {
            result = await _check.CheckAsync(_end.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            result = CheckResult.Down(failure.Message);
        }

        _isOver = true;
        _result.TrySetResult(result);
    }

    // An answer that has arrived in time may wait for a thread of a busy pool. So the failure waits behind it, but not
    // for longer than the same time again: the pool may be full.
    private void OnLate()
    {
        if (_isLate)
            Fail();
        else
            _pool.Post(Fail);
        _isLate = true;
    }

    private void Fail() => _result.TrySetResult(
        CheckResult.Down($"no result within {_check.Timeout.TotalMilliseconds:0} ms"));

    // Callbacks on the token belong to the application, too.
    private void Abandon()
    {
        try
        {
            _end.Cancel();
        }
        catch (AggregateException)
        {
            // One of them has thrown. The check has failed already.
        }
    }
}
