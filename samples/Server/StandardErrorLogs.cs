using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Coordination.Samples.Server;

/// <summary>
/// Logs to standard error, as standard output has only the line that says ready. The logger is created by hand:
/// <see cref="LoggerFactory.Create"/> uses code that is compiled at every start, which takes as long as the rest of the
/// start.
/// </summary>
internal sealed class StandardErrorLogs : IOptionsMonitor<ConsoleLoggerOptions>
{
    // If nobody reads the lines, they are dropped in the end: the logging thread may be one that all clients wait for.
    public ConsoleLoggerOptions CurrentValue { get; } = new()
    {
        LogToStandardErrorThreshold = LogLevel.Trace,
        QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite,
    };

    public static ILoggerFactory Create(LogLevel least = LogLevel.Information)
    {
        // A factory disposes only the providers that were added, and disposing writes the last lines.
        var logs = new LoggerFactory([], new LoggerFilterOptions { MinLevel = least });
        logs.AddProvider(new ConsoleLoggerProvider(new StandardErrorLogs()));
        return logs;
    }

    public ConsoleLoggerOptions Get(string? name) => CurrentValue;

    public IDisposable? OnChange(Action<ConsoleLoggerOptions, string?> listener) => null; // It never changes.
}
