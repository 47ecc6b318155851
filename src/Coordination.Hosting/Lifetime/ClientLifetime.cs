using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Hosting;

/// <summary>
/// Connects all clients of a host before its services start, and closes their sessions after the services have stopped.
/// So ephemeral znodes exist as long as the services that created them, and are deleted immediately after that.
/// </summary>
internal sealed partial class ClientLifetime(
    IServiceProvider services,
    IEnumerable<ClientRegistration> registrations,
    IEnumerable<OfflineStart> offline,
    IOptionsMonitor<CoordinationHostingOptions> options,
    ILogger<ClientLifetime> logger) : IHostedLifecycleService
{
    // The host has already waited for the ensemble when it loaded its configuration. An available ensemble answers
    // immediately.
    private static readonly TimeSpan OfflinePatience = TimeSpan.FromSeconds(2);

    private readonly ClientRegistration[] _registrations = [.. registrations];
    private readonly List<ICoordinationClient> _started = [];
    private readonly ILogger _logger = new LoopLogger(logger);

    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        // All clients connect at the same time.
        foreach (ClientRegistration registration in _registrations)
            _started.Add(services.GetRequiredKeyedService<ICoordinationClient>(registration.Key));
        foreach ((ClientRegistration registration, ICoordinationClient client) in _registrations.Zip(_started))
        {
            TimeSpan atMost = options.Get(registration.OptionsName).StartTimeout;
            if (atMost == TimeSpan.Zero)
            {
                Log.NotWaiting(_logger, registration.DisplayName);
                continue;
            }

            Log.Connecting(_logger, registration.DisplayName);
            bool isOffline = offline.Any(start => Equals(start.ClientKey, registration.Key));
            if (isOffline && (atMost < TimeSpan.Zero || atMost > OfflinePatience))
                atMost = OfflinePatience;
            try
            {
                await FirstConnection.WaitAsync(client, registration.DisplayName, atMost, cancellationToken)
                    .ConfigureAwait(false);
                Log.Connected(_logger, registration.DisplayName, client.Session.Id.Value);
            }
            catch (TimeoutException) when (isOffline)
            {
                Log.StartsOffline(_logger, registration.DisplayName);
            }
        }
    }

    public async Task StoppedAsync(CancellationToken cancellationToken)
    {
        var closing = new List<Task>();
        for (int i = _started.Count - 1; i >= 0; i--)
        {
            var log = new NonBlockingLogger(_logger, _started[i].TimeProvider);
            Log.Closing(log, _registrations[i].DisplayName);
            await log.FlushAsync().ConfigureAwait(false);
            closing.Add(_started[i].DisposeAsync().AsTask());
        }

        await Task.WhenAll(closing).ConfigureAwait(false);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
