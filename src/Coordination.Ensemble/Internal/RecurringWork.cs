using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// Work that a timer repeats, one run at a time. A run is left out if the one before it has not finished. A run that
/// fails is logged, and the next one tries again. An exception that left the timer would end the process. On real time
/// no run waits for the application's thread pool.
/// </summary>
internal sealed partial class RecurringWork : IAsyncDisposable, IThreadPoolWorkItem
{
    private readonly string _name;
    private readonly Action _run;
    private readonly ILogger _logger;
    private readonly RareLine _failures;
    private readonly TimeSpan _interval;
    private readonly ITimer _timer;
    private readonly bool _runsApart;
    private readonly Lock _gate = new();
    private bool _isRunning;
    private Completion<bool>? _ended;

    /// <summary>Starts the timer. The first run is one interval away.</summary>
    /// <param name="name">What it does, for the log.</param>
    /// <param name="time">The clock.</param>
    /// <param name="interval">The time between two runs.</param>
    /// <param name="logger">The log for failures.</param>
    /// <param name="run">One run.</param>
    /// <param name="isShort">Whether a run is short enough for the thread that all timers share.</param>
    public RecurringWork(
        string name, TimeProvider time, TimeSpan interval, ILogger logger, Action run, bool isShort = false)
    {
        _name = name;
        _run = run;
        _interval = interval;
        _logger = logger;
        _failures = new RareLine(time, RareLine.Usual);
        _runsApart = !isShort && time.IsReal();
        _timer = time.CreateOwnTimer(
            static self => ((RecurringWork)self!).Begin(), this, interval, interval); // Not null: handed over here.
    }

    /// <summary>Brings the next run forward, unless the interval is shorter.</summary>
    public void RunAgainIn(TimeSpan pause)
    {
        if (pause < _interval)
            _timer.Change(pause, _interval);
    }

    /// <summary>Stops the timer, and waits for a run that has begun.</summary>
    public async ValueTask DisposeAsync()
    {
        await _timer.DisposeAsync().ConfigureAwait(false);
        Completion<bool>? ended = null;
        lock (_gate)
        {
            if (_runsApart && _isRunning && _ended is null)
                _ended = ended = new Completion<bool>(WorkScheduler.ThreadPool);
        }

        if (ended is not null)
            await ended.Task.ConfigureAwait(false);
    }

    void IThreadPoolWorkItem.Execute() => Run();

    private void Begin()
    {
        lock (_gate)
        {
            if (_isRunning)
                return;
            _isRunning = true;
        }

        if (_runsApart)
            WorkScheduler.ThreadPool.PostApart(this);
        else
            Run();
    }

    private void Run()
    {
        try
        {
            _run();
        }
        catch (Exception error)
        {
            if (_failures.IsDue(out long omitted))
                Log.Failed(_logger, error, _name, omitted);
        }
        finally
        {
            lock (_gate)
            {
                _isRunning = false;
                _ended?.TrySetResult(true);
            }
        }
    }
}
