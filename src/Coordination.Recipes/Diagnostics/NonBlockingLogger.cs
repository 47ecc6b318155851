using Coordination.Diagnostics;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Diagnostics;

/// <summary>
/// The application's logger for code that holds a lease or a session, or that a stop waits for. Lines are written in
/// order on another thread, so a logger that blocks does not hold that code up. A simulation writes them at once.
/// </summary>
/// <param name="logger">The application's logger. Its filter runs on the caller's thread.</param>
/// <param name="clock">The clock of the code that logs.</param>
internal sealed class NonBlockingLogger(ILogger logger, TimeProvider clock) : ILogger
{
    /// <summary>The longest wait for the logger. It is real time, because a logger blocks in real time.</summary>
    private static readonly TimeSpan LongestFlush = TimeSpan.FromMilliseconds(500);

    private readonly ApartLogger _apart = new(logger, isAlways: true);

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => logger.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (clock is IWorkScheduler)
            Write(null);
        else if (ExecutionContext.Capture() is { } caller) // It has the scopes and the activity of the line.
            _apart.Post(() => ExecutionContext.Run(caller, Write, null));
        else
            _apart.Post(() => Write(null));

        void Write(object? _) => logger.Log(logLevel, eventId, state, exception, formatter);
    }

    /// <summary>
    /// Waits until the lines so far are written, because the process may end next. Gives up if the logger blocks.
    /// </summary>
    public async ValueTask FlushAsync()
    {
        if (!_apart.IsWriting)
            return;
        var over = new Completion<bool>(WorkScheduler.ThreadPool);
        using ITimer late = TimeProvider.System.CreateOwnTimer(
            _ => over.TrySetResult(false), null, LongestFlush, Timeout.InfiniteTimeSpan);
        _apart.Post(() => over.TrySetResult(true));
        await over.Task.ConfigureAwait(false);
    }
}
