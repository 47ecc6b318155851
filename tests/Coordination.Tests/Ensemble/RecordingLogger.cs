using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Ensemble;

/// <summary>Keeps what is logged, by level, id and text.</summary>
internal sealed class RecordingLogger : ILoggerFactory, ILogger
{
    private readonly ConcurrentDictionary<int, TaskCompletionSource> _firstLines = [];

    public ConcurrentQueue<(LogLevel Level, int Id, string Text)> Lines { get; } = new();

    /// <summary>Told the id of each line.</summary>
    public Action<int>? Told { get; init; }

    /// <summary>Completes when <see cref="Lines"/> has a line with this id.</summary>
    public Task WaitForAsync(int id) => FirstLineOf(id).Task.WaitAsync(TestContext.Current.CancellationToken);

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException("It keeps all there is.");

    public void Dispose()
    {
        // Nothing is held.
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        Lines.Enqueue((logLevel, eventId.Id, formatter(state, exception)));
        FirstLineOf(eventId.Id).TrySetResult();
        Told?.Invoke(eventId.Id);
    }

    private TaskCompletionSource FirstLineOf(int id) =>
        _firstLines.GetOrAdd(id, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
}
