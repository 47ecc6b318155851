using Coordination.Diagnostics;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Election;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// Gives the election of a virtual IP a logger that never blocks. If the application's logger held the election up, the
/// process would be the leader and not take the addresses. A simulation writes its lines at once.
/// </summary>
/// <param name="client">The client.</param>
/// <param name="logs">The application's log; null for that of the client.</param>
internal sealed class ElectionLog(ICoordinationClient client, ILoggerFactory? logs) : ILoggerFactory
{
    // Unlike NonBlockingLogger, this asks the application's filter on the other thread too.
    private readonly ILogger _logger = client.TimeProvider is IWorkScheduler
        ? LoopLogger.Of<LeaderElection>(client, logs)
        : ApartLogger.Always(LoopLogger.Of<LeaderElection>(client, logs));

    // All candidacies share one logger, so a log that blocks holds one thread.
    public ILogger CreateLogger(string categoryName) => _logger;

    public void AddProvider(ILoggerProvider provider) => logs?.AddProvider(provider);

    public void Dispose()
    {
        // The log belongs to the application.
    }
}
