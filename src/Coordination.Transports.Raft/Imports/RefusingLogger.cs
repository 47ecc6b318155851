using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Imports;

/// <summary>Gets the warnings about lost data if an import accepts none. The first one ends the import.</summary>
internal sealed class RefusingLogger : ILogger
{
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) =>
        throw new StorageException(StorageFault.Damaged,
            $"{formatter(state, exception)} Nothing was imported. To get the rest, import again with acceptLoss.");
}
