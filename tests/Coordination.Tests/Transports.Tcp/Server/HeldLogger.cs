using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A log that blocks whoever writes one kind of line until it is released.</summary>
internal sealed class HeldLogger(int held) : ILoggerFactory, ILogger
{
    private readonly ManualResetEventSlim _released = new();
    private readonly TaskCompletionSource _isHeld = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends when somebody is blocked.</summary>
    public Task IsHeld => _isHeld.Task;

    /// <summary>A level whose filter blocks its caller too. The filter runs on the thread that logs.</summary>
    public LogLevel? HeldFilter { get; init; }

    public void Release() => _released.Set();

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException("It is the only one.");

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel)
    {
        if (logLevel == HeldFilter)
            Hold();
        return true;
    }

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (eventId.Id == held)
            Hold();
    }

    public void Dispose()
    {
        _released.Set();
        _released.Dispose();
    }

    private void Hold()
    {
        _isHeld.TrySetResult();
        _released.Wait();
    }
}
