using Coordination.Diagnostics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Recipes.Diagnostics;

/// <summary>
/// The application's logger for work that runs in the background. If the logger throws, the line is lost, and the work
/// goes on. A simulation learns of each exception in a warning or an error, also if the application logs nothing.
/// </summary>
internal sealed class LoopLogger : ILogger
{
    private readonly ILoggerFactory _factory = NullLoggerFactory.Instance;
    private readonly string _category = "";
    private ILogger? _logger; // It is made for the first line: most objects of recipes are short-lived and log nothing.

    public LoopLogger(ILogger logger) => _logger = logger;

    private LoopLogger(ILoggerFactory factory, string category)
    {
        _factory = factory;
        _category = category;
    }

    private ILogger Logger => _logger ??= _factory.CreateLogger(_category);

    /// <summary>Returns the log of a recipe: the one that its options name, or else that of its client.</summary>
    public static ILogger Of<T>(ICoordinationClient client, ILoggerFactory? factory) =>
        Of(client, factory, typeof(T).FullName ?? typeof(T).Name);

    /// <inheritdoc cref="Of{T}(ICoordinationClient, ILoggerFactory)" />
    public static ILogger Of(ICoordinationClient client, ILoggerFactory? factory, string category) => new LoopLogger(
        factory ?? (client as CoordinationClient)?.LoggerFactory ?? TraceLoggerFactory.For(client.TimeProvider),
        category);

    public static ILogger Of<T>(ILoggerFactory? factory) =>
        factory is null ? NullLogger.Instance : new LoopLogger(factory.CreateLogger<T>());

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => Logger.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel)
    {
        try
        {
            return Logger.IsEnabled(logLevel) || (logLevel >= LogLevel.Warning && Simulator.Current is not null);
        }
        catch (Exception)
        {
            return false; // There is no other log to tell.
        }
    }

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        try
        {
            Simulator? simulator = logLevel >= LogLevel.Warning ? Simulator.Current : null;
            if (exception is not null)
                simulator?.OnCaught(exception);
            if (simulator is null || Logger.IsEnabled(logLevel))
                Logger.Log(logLevel, eventId, state, exception, formatter);
        }
        catch (Exception)
        {
            // There is no other log to tell.
        }
    }
}
