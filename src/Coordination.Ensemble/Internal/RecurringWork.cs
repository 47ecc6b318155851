using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// Work that a timer repeats, one run at a time. A run is left out if the one before it has not finished. A run that
/// fails is logged, and the next one tries again. An exception that left the timer would end the process.
/// </summary>
internal sealed partial class RecurringWork : IAsyncDisposable
{
    private readonly string _name;
    private readonly Action _run;
    private readonly ILogger _logger;
    private readonly RareLine _failures;
    private readonly TimeSpan _interval;
    private readonly ITimer _timer;
    private int _isRunning;

    /// <summary>Starts the timer. The first run is one interval away.</summary>
    /// <param name="name">What it does, for the log.</param>
    /// <param name="time">The clock.</param>
    /// <param name="interval">The time between two runs.</param>
    /// <param name="logger">The log for failures.</param>
    /// <param name="run">One run.</param>
    /// <param name="isUrgent">Whether it is short, and must not wait for the application's thread pool.</param>
    public RecurringWork(
        string name, TimeProvider time, TimeSpan interval, ILogger logger, Action run, bool isUrgent = false)
    {
        _name = name;
        _run = run;
        _interval = interval;
        _logger = logger;
        _failures = new RareLine(time, RareLine.Usual);
        TimerCallback callback = static self => ((RecurringWork)self!).Run(); // Not null: handed over here.
        _timer = isUrgent
            ? time.CreateOwnTimer(callback, this, interval, interval)
            : time.CreateTimer(callback, this, interval, interval);
    }

    /// <summary>Brings the next run forward, unless the interval is shorter.</summary>
    public void RunAgainIn(TimeSpan pause)
    {
        if (pause < _interval)
            _timer.Change(pause, _interval);
    }

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private void Run()
    {
        if (Interlocked.Exchange(ref _isRunning, 1) != 0)
            return;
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
            Volatile.Write(ref _isRunning, 0);
        }
    }
}
