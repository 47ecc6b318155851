using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Naming;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Balancing.Services;

/// <summary>Follows the instances of a service, and hands them over as servers.</summary>
internal sealed partial class ServiceFeed : IAsyncDisposable
{
    // By default clients wait for up to 5 s between two attempts to reconnect.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    private readonly ICoordinationClient _client;
    private readonly ServiceDirectory _directory;
    private readonly string _service;
    private readonly bool _usesTlsPort;
    private readonly Action<IReadOnlyList<RealServer>> _take;
    private readonly ILogger _logger;
    private readonly RetryPause _retry;
    private readonly CancellationTokenSource _stop = new();
    private readonly Completion<bool> _first;
    private readonly Lock _sync = new();
    private readonly InstanceMemory _memory = new();
    private Task _loops = Task.CompletedTask;

    /// <param name="client">The client that the service is followed through.</param>
    /// <param name="options">The options of the balancer.</param>
    /// <param name="service">The name of the service.</param>
    /// <param name="take">Gets the servers after each change.</param>
    /// <param name="logger">The log of the balancer.</param>
    /// <exception cref="ArgumentException">No znode can have the name, or the path is the root.</exception>
    public ServiceFeed(
        ICoordinationClient client, TcpBalancerOptions options, string service, Action<IReadOnlyList<RealServer>> take,
        ILogger logger)
    {
        _client = client;
        _directory = client.Services(
            options.ServicesPath,
            new ServiceOptions { Layout = options.ServiceLayout, LoggerFactory = options.LoggerFactory });
        _ = _directory.Path / service; // It throws if there can be no such znode.
        _service = service;
        _usesTlsPort = options.UsesTlsPort;
        _take = take;
        _logger = logger;
        _retry = new RetryPause(client);
        _first = new Completion<bool>(WorkScheduler.For(client.TimeProvider));
    }

    /// <summary>Begins to follow, and waits until the instances are known.</summary>
    /// <exception cref="RequestRejectedException">This process has no right to watch the service.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client was disposed.</exception>
    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        _first.CancelWith(cancellationToken);
        _loops = Task.WhenAll(FollowAsync(), FollowConnectionAsync());
        await _first.Task.ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _loops.ConfigureAwait(false);
    }

    private async Task FollowAsync()
    {
        try
        {
            while (true)
            {
                await FollowOnceAsync().ConfigureAwait(false);
                await _client.TimeProvider.DelayAsync(_retry.Next(), _stop.Token).ConfigureAwait(false);
            }
        }
        catch (Exception over)
        {
            // Usually the balancer or the client was disposed, or the start was refused.
            if (!_first.TrySetException(over) && over is not (OperationCanceledException or ObjectDisposedException))
                Log.FollowingEnded(_logger, over, _service);
        }
    }

    private async ValueTask FollowOnceAsync()
    {
        try
        {
            await foreach (ServiceView view in _directory.WatchAsync(_service, _stop.Token).ConfigureAwait(false))
            {
                _retry.Reset();
                Show(memory => memory.Take(view.Instances));
                _first.TrySetResult(true);
            }
        }
        catch (CoordinationException refused) when (_first.IsDecided)
        {
            // The right may be granted later, and a server that fails may recover. Until then the last instances stay.
            Log.NotFollowed(_logger, _service, LoggedReason.Of(refused));
        }
    }

    // It waits for no grace: a slow reader of the connection would not hear of a short outage.
    private async Task FollowConnectionAsync()
    {
        Task endings = Task.CompletedTask;
        await ConnectionStates.FollowAsync(_client, Note, _stop.Token).ConfigureAwait(false);
        await endings.ConfigureAwait(false);

        void Note(ConnectionState state)
        {
            if (state is ConnectionState.Suspended or ConnectionState.Lost)
                Show(static memory => memory.BeginOutage());
            else if (state == ConnectionState.Connected && _memory.IsOutage)
                endings = Task.WhenAll(endings, EndOutageAsync(_memory.OutageCount));
        }
    }

    private async Task EndOutageAsync(int outage)
    {
        try
        {
            await _client.TimeProvider.DelayAsync(Grace, _stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return; // The balancer was disposed.
        }

        if (_client.State == ConnectionState.Connected)
            Show(memory => memory.EndOutage(outage));
    }

    private void Show(Action<InstanceMemory> change)
    {
        lock (_sync)
        {
            change(_memory);
            _take(InstanceServers.Of(_memory.Instances, _usesTlsPort));
        }
    }
}
