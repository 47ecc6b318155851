using Coordination.Recipes.Internal;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Recipes.VirtualIp.Balancing.Hosting;

/// <summary>
/// Starts a balancer with its host. When the host stops, the open connections get some time to end, and the rest is
/// reset.
/// </summary>
internal sealed class TcpBalancerService : IHostedService, IAsyncDisposable
{
    private readonly IServiceProvider _services;
    private readonly string _address;
    private readonly TcpBalancerOptions _options;
    private readonly ICoordinationClient? _client;
    private TcpBalancer? _balancer;
    private TcpBalancerService[] _all = [];

    /// <param name="services">The services of the host.</param>
    /// <param name="address">The address of the balancer, which is also the name of its options.</param>
    /// <param name="clientKey">The key of the client for a service; null for the only one.</param>
    public TcpBalancerService(IServiceProvider services, string address, object? clientKey)
    {
        _services = services;
        _address = address;
        _options = services.GetRequiredService<IOptionsMonitor<TcpBalancerOptions>>().Get(address);
        _options.LoggerFactory ??= services.GetService<ILoggerFactory>();
        if (_options.Service is not null)
            _client = RequiredClient.Of(services, clientKey, $"The balancer on {address}");
    }

    public TcpBalancer Balancer => _balancer ?? throw new InvalidOperationException(
        $"The balancer on {_address} has not started yet: it does when the host starts.");

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _all = [.. _services.GetKeyedServices<TcpBalancerService>(KeyedService.AnyKey)];
        _balancer = await TcpBalancer.StartAsync(_options, _client, cancellationToken).ConfigureAwait(false);
    }

    // All balancers drain together. Otherwise the last one would take new clients, and have no time left for them.
    public Task StopAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_all.Select(service => service.DrainAsync(cancellationToken)));

    /// <summary>Ends the balancer of a host that was never stopped, because another service has not started.</summary>
    public ValueTask DisposeAsync() => _balancer is null ? default : _balancer.DisposeAsync();

    private async Task DrainAsync(CancellationToken cancellationToken)
    {
        if (_balancer is null)
            return;
        try
        {
            await _balancer.DrainAsync(cancellationToken).AsTask()
                .WaitAsync(_options.DrainTimeout, _options.TimeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception late) when (late is TimeoutException or OperationCanceledException)
        {
            // The connections that are left are reset.
        }

        await _balancer.DisposeAsync().ConfigureAwait(false);
    }
}
