using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Coordination.Configuration.Hosts;

/// <summary>Logs the state of a configuration that was loaded before the host had a logger.</summary>
internal sealed partial class ConfigurationReporter(HostedConfiguration configuration, ILogger logger)
    : BackgroundService
{
    private readonly ConfigSubscription<IDictionary<string, string?>> _subscription = configuration.Subscription;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The ensemble's version may have arrived since. Values that were read before that are still the file's.
        if (configuration.HasStartedFromFile)
            Log.FromFile(logger, _subscription.Paths[0], configuration.LastGoodFile);
        try
        {
            await foreach (ConfigState<IDictionary<string, string?>> state in _subscription.WatchAsync(stoppingToken)
                .ConfigureAwait(false))
            {
                if (state.Failure is { } failure)
                    Log.Broken(logger, _subscription.Paths[0], LoggedReason.Of(failure));
                else if (state.Current is { IsFromFile: false } current)
                    Log.InForce(logger, _subscription.Paths[0], current.Documents.Count);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The host stops.
        }
    }
}
