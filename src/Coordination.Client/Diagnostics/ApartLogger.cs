using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Diagnostics;

/// <summary>
/// Hands lines to the application's logger in order, on a thread where the logger may block or fail. The code that logs
/// may hold a lock, or run on a thread that many clients share.
/// </summary>
internal sealed class ApartLogger : ILogger, IThreadPoolWorkItem
{
    /// <summary>The most lines that wait for a logger that blocks. Later lines are dropped.</summary>
    private const int MostWaiting = 10_000;

    private readonly ILogger _logger;
    private readonly bool _isAlways;
    private readonly Queue<Action> _lines = [];
    private bool _isWriting;

    public ApartLogger(ILogger logger, bool isAlways)
    {
        _logger = logger;
        _isAlways = isAlways;
    }

    /// <summary>Whether a line waits or is being written.</summary>
    public bool IsWriting => Volatile.Read(ref _isWriting);

    private bool IsApart => _isAlways || SharedThread.IsCurrent;

    /// <summary>A logger for code that may hold a lock.</summary>
    public static ILogger Always(ILogger logger) => new ApartLogger(logger, isAlways: true);

    /// <summary>
    /// A logger for code that may run on a <see cref="SharedThread"/>. On any other thread it logs at once.
    /// </summary>
    public static ILogger OnSharedThread(ILogger logger) => new ApartLogger(logger, isAlways: false);

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => _logger.BeginScope(state);

    /// <summary>
    /// True if the logger cannot be asked on this thread. Its filter is the application's code, and runs later with the
    /// line. The threads of a server and of a replica ask it all the same: each client causes lines for debugging, and
    /// to hand over a line that nobody wants costs far more than a filter.
    /// </summary>
    public bool IsEnabled(LogLevel logLevel) =>
        _isAlways || OwnThread.Shared.IsCurrent || _logger.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!IsApart)
        {
            _logger.Log(logLevel, eventId, state, exception, formatter);
            return;
        }

        Post(() =>
        {
            if (_logger.IsEnabled(logLevel))
                _logger.Log(logLevel, eventId, state, exception, formatter);
        });
    }

    /// <summary>Runs an action after the lines that wait. It is dropped as a line is, if too many wait.</summary>
    public void Post(Action write)
    {
        lock (_lines)
        {
            if (_lines.Count == MostWaiting)
                return;
            _lines.Enqueue(write);
            if (_isWriting)
                return;
            _isWriting = true;
        }

        WorkScheduler.ThreadPool.PostApart(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        while (TryTake(out Action? write))
        {
            try
            {
                write();
            }
            catch (Exception)
            {
                // The application's logger has failed, and there is no other place to report that.
            }
        }
    }

    private bool TryTake([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Action? write)
    {
        lock (_lines)
        {
            _isWriting = _lines.TryDequeue(out write);
            return _isWriting;
        }
    }
}
