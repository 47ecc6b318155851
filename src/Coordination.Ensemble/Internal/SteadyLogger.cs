using Coordination.Diagnostics;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// Wraps the application's logger for the loops, timers and deliveries of this library, so that its exceptions do not
/// end them. Before the next line that succeeds, it logs how many lines were lost, and why.
/// </summary>
internal sealed partial class SteadyLogger(ILogger inner) : ILogger
{
    private Exception? _failure;
    private long _lost;

    /// <summary>A logger for a type. What the factory itself throws reaches the caller.</summary>
    public static ILogger For<T>(ILoggerFactory factory) => new SteadyLogger(factory.CreateLogger<T>());

    /// <summary>
    /// Like <see cref="For"/>, and its lines never block a thread that many clients share.
    /// </summary>
    public static ILogger Apart<T>(ILoggerFactory factory) => ApartLogger.OnSharedThread(For<T>(factory));

    /// <summary>
    /// Wraps a logger so that its lines block no thread of the library. In a simulation it stays as it is.
    /// </summary>
    public static ILogger AlwaysApart(ILogger logger, IWorkScheduler scheduler) =>
        scheduler == WorkScheduler.ThreadPool ? ApartLogger.Always(logger) : logger;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => inner.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel)
    {
        try
        {
            return inner.IsEnabled(logLevel);
        }
        catch (Exception error)
        {
            Lose(error);
            return false;
        }
    }

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        try
        {
            if (Volatile.Read(ref _lost) > 0)
                TellLost();
            inner.Log(logLevel, eventId, state, exception, formatter);
        }
        catch (Exception error)
        {
            Lose(error);
        }
    }

    private void Lose(Exception error)
    {
        _failure = error;
        Interlocked.Increment(ref _lost);
    }

    private void TellLost()
    {
        long lost = Interlocked.Exchange(ref _lost, 0);
        if (lost == 0)
            return; // Another thread reports the loss.
        try
        {
            Lines.Lost(inner, _failure, lost);
        }
        catch
        {
            Interlocked.Add(ref _lost, lost);
            throw;
        }
    }
}
