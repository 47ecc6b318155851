using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Snapshots;
using Coordination.Recipes.VirtualIp.Balancing.Checking;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using Coordination.Recipes.VirtualIp.Balancing.Relaying;
using Coordination.Recipes.VirtualIp.Balancing.Services;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Balancing;

/// <summary>
/// Distributes TCP connections over several servers: what keepalived does with IPVS, without the kernel's help. It
/// listens on a virtual IP, checks the servers, and relays each connection to one of them.
/// </summary>
/// <remarks>
/// <para>Run one on each host that can own the address. Clients reach the one on the owner.</para>
/// <para>Dispose it to end all connections, or call <see cref="DrainAsync"/> before that to let them end.</para>
/// <para><b>Suspended</b> and <b>lost</b>: a balancer holds nothing in the ensemble. It goes on with the last instances
/// of its service. Those that vanish in an outage stay until 10 s after it, and their checks decide meanwhile.</para>
/// </remarks>
public sealed partial class TcpBalancer : IAsyncDisposable
{
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(1);

    private readonly TcpBalancerOptions _options;
    private readonly NonBlockingLogger _logger;
    private readonly CancellationTokenSource _closing = new(); // Ends the acceptance of clients.
    private readonly CancellationTokenSource _stopping = new(); // Ends everything.
    private readonly Lock _changing = new(); // Held while the servers change.
    private readonly Lock _showing = new(); // So that a later view is never older.
    private readonly ServerPool _pool;
    private readonly ServerChecks _checks;
    private readonly NewestValue<BalancerView> _view;
    private readonly ConnectionSet _connections;
    private readonly RelayBuffers _buffers;
    private readonly Dialler _dialler;
    private readonly Socket _listener;
    private ServiceFeed? _feed;
    private Task _accepting = Task.CompletedTask;
    private Task _sweeping = Task.CompletedTask;
    private long _accepted;
    private long _refused;
    private int _isDisposed;

    private TcpBalancer(TcpBalancerOptions options, ILogger logger)
    {
        _options = options;
        _logger = new NonBlockingLogger(logger, options.TimeProvider);
        _pool = new ServerPool(options);
        _checks = new ServerChecks(options.Check, options.TimeProvider, Note);
        _view = new NewestValue<BalancerView>(options.TimeProvider);
        _connections = new ConnectionSet(options.TimeProvider);
        _buffers = new RelayBuffers(options.BufferBytes);
        _dialler = new Dialler(options, _logger, _stopping.Token);
        _listener = Listener.Bind(options.EndPoint);
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!; // Not null: it is bound.
    }

    /// <summary>Where clients connect. If the options ask for port 0, it has the port that was taken.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>The servers, and whether they can serve.</summary>
    public BalancerView View => _view.Value!; // Not null: there is one before StartAsync returns.

    /// <summary>The open connections.</summary>
    public int ConnectionCount => _connections.Count;

    /// <summary>The clients that have connected.</summary>
    internal long Accepted => Interlocked.Read(ref _accepted);

    /// <summary>The clients that no server has taken.</summary>
    internal long Refused => Interlocked.Read(ref _refused);

    /// <summary>Starts a balancer. The call ends when each server was checked once.</summary>
    /// <remarks>
    /// With a <see cref="TcpBalancerOptions.Service"/> it first waits, without a limit, until the ensemble has named
    /// the instances. Clients are refused until the call ends.
    /// </remarks>
    /// <param name="options">The options. They must not be changed afterwards.</param>
    /// <param name="client">
    /// The client that <see cref="TcpBalancerOptions.Service"/> is followed through; null if that is null. The balancer
    /// does not dispose it.
    /// </param>
    /// <param name="cancellationToken">Gives up the start.</param>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">An option is out of range.</exception>
    /// <exception cref="ArgumentException">The options name a service, and there is no client; or no znode can have the
    /// name of the service.</exception>
    /// <exception cref="SocketException">The address or the port cannot be listened on.</exception>
    /// <exception cref="RequestRejectedException">This process has no right to watch the service
    /// (<see cref="ErrorCode.NoAuth"/>).</exception>
    public static async ValueTask<TcpBalancer> StartAsync(
        TcpBalancerOptions options, ICoordinationClient? client = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        TcpBalancerOptionsValidator.Check(options);
        if (options.Service is not null && client is null)
            throw new ArgumentException($"The service '{options.Service}' needs a client.", nameof(client));
        ILogger logger = client is null
            ? LoopLogger.Of<TcpBalancer>(options.LoggerFactory)
            : LoopLogger.Of<TcpBalancer>(client, options.LoggerFactory);
        var balancer = new TcpBalancer(options, logger);
        try
        {
            await balancer.OpenAsync(client, cancellationToken).ConfigureAwait(false);
            return balancer;
        }
        catch
        {
            await balancer.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Starts a balancer whose options name its servers, and no service.</summary>
    /// <inheritdoc cref="StartAsync(TcpBalancerOptions, ICoordinationClient, CancellationToken)" />
    [OverloadResolutionPriority(1)] // For the literal "default".
    public static ValueTask<TcpBalancer> StartAsync(TcpBalancerOptions options, CancellationToken cancellationToken) =>
        StartAsync(options, client: null, cancellationToken);

    /// <summary>
    /// Replaces the servers. A new server gets clients after its first successful check. The connections of a server
    /// that is gone go on.
    /// </summary>
    /// <exception cref="ArgumentException">A server is there twice, or has a value out of range.</exception>
    /// <exception cref="InvalidOperationException">The balancer follows a service.</exception>
    /// <exception cref="ObjectDisposedException">The balancer was disposed.</exception>
    public void SetServers(IEnumerable<RealServer> servers)
    {
        ArgumentNullException.ThrowIfNull(servers);
        ObjectDisposedException.ThrowIf(Volatile.Read(ref _isDisposed) != 0, this);
        RealServer[] all = [.. servers];
        if (_options.Service is not null)
            throw new InvalidOperationException($"The servers are the instances of '{_options.Service}'.");
        if (TcpBalancerOptionsValidator.FindFault(all) is { } fault)
            throw new ArgumentException(fault, nameof(servers));
        Use(all);
    }

    /// <summary>
    /// Yields the <see cref="View"/>, then a new one after every change, until the balancer is disposed. A slow reader
    /// skips to the newest.
    /// </summary>
    public IAsyncEnumerable<BalancerView> WatchAsync(CancellationToken cancellationToken = default) =>
        _view.WatchAsync(seen: null, cancellationToken);

    /// <summary>Stops listening, and waits until all connections have ended.</summary>
    /// <param name="cancellationToken">Ends the waiting. The connections go on until the balancer is disposed.</param>
    public async ValueTask DrainAsync(CancellationToken cancellationToken = default)
    {
        await CloseAsync().ConfigureAwait(false);
        await _connections.WaitUntilBelowAsync(1, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Stops listening, and resets all connections. Idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
            return;
        await CloseAsync().ConfigureAwait(false);
        _stopping.Cancel();
        if (_feed is not null)
            await _feed.DisposeAsync().ConfigureAwait(false);
        await _checks.DisposeAsync().ConfigureAwait(false);
        await _sweeping.ConfigureAwait(false);
        Array.ForEach(_connections.ToArray(), static connection => connection.Abort());
        await _connections.WaitUntilBelowAsync(1, CancellationToken.None).ConfigureAwait(false);
        _view.End();
        BalancerTelemetry.Remove(this);
        Log.Stopped(_logger, EndPoint);
        await _logger.FlushAsync().ConfigureAwait(false);
    }

    private async ValueTask OpenAsync(ICoordinationClient? client, CancellationToken cancellationToken)
    {
        if (_options.Service is { } service && client is not null)
        {
            _feed = new ServiceFeed(client, _options, service, Use, _logger);
            Log.WaitsForInstances(_logger, EndPoint, service);
            await _feed.StartAsync(cancellationToken).ConfigureAwait(false);
        }
        else
        {
            Use([.. _options.Servers]);
        }

        await foreach (BalancerView view in WatchAsync(cancellationToken).ConfigureAwait(false))
        {
            if (view.Servers.All(static server => server.IsUp is not null))
                break;
        }

        // Not earlier: clients would hang in the backlog, and a probe would take the balancer for ready.
        Listener.Listen(_listener);
        _sweeping = SweepAsync();
        _accepting = new Acceptor(
            _listener, _connections, _options.MaxConnections, _options.TimeProvider, Serve,
            TellAcceptFailed).RunAsync(_closing.Token);
        BalancerTelemetry.Add(this);
        if (!View.HasQuorum)
            Log.QuorumLost(_logger, _options.Quorum);
        Log.Listening(_logger, EndPoint);
    }

    // An error of a socket is one of the system, such as a lack of handles. Any other is a bug.
    private void TellAcceptFailed(Exception error, TimeSpan pause) => Log.AcceptFailed(
        _logger, error is SocketException ? null : error, pause.TotalMilliseconds, LoggedReason.Of(error));

    private async ValueTask CloseAsync()
    {
        _closing.Cancel();
        _listener.Dispose();
        await _accepting.ConfigureAwait(false);
    }

    private void Use(IReadOnlyList<RealServer> servers)
    {
        lock (_changing)
        {
            (IReadOnlyList<Backend> come, IReadOnlyList<Backend> gone) = _pool.Set(servers);
            foreach (Backend backend in gone)
                _checks.End(backend);
            foreach (Backend backend in come)
                _checks.Begin(backend);
        }

        Show();
    }

    /// <summary>Takes the result of a check.</summary>
    private void Note(Backend backend, bool isUp, string? reason)
    {
        if (!_pool.Note(backend, isUp, reason))
            return;
        Show();
        if (isUp)
        {
            Log.ServerUp(_logger, backend.Key);
            return;
        }

        Log.ServerDown(_logger, backend.Key, reason);
        if (_options.ResetsOnFailure)
            Array.ForEach(Array.FindAll(_connections.ToArray(), one => one.Backend == backend), one => one.Abort());
    }

    private void Show()
    {
        BalancerView? old;
        BalancerView now;
        lock (_showing)
        {
            old = _view.Value;
            now = _pool.View;
            _view.Set(now);
        }

        if (now.HasQuorum && old?.HasQuorum != true)
            Log.QuorumMet(_logger, _options.Quorum);
        else if (!now.HasQuorum && old?.HasQuorum == true)
            Log.QuorumLost(_logger, _options.Quorum);
    }

    private void Serve(Socket client)
    {
        var connection = new BalancedConnection(client, _pool, _dialler, _buffers, _options.TimeProvider);
        _connections.Add(connection);
        Interlocked.Increment(ref _accepted);
        _ = ServeAsync(connection);
    }

    private async Task ServeAsync(BalancedConnection connection)
    {
        try
        {
            if (await connection.RunAsync().ConfigureAwait(false))
                return;
            Interlocked.Increment(ref _refused);
            Log.NotServed(_logger);
        }
        catch (Exception error)
        {
            Log.ConnectionFailed(_logger, error);
        }
        finally
        {
            _connections.Remove(connection);
        }
    }

    private async Task SweepAsync()
    {
        try
        {
            while (true)
            {
                await _options.TimeProvider.DelayAsync(SweepInterval, _stopping.Token).ConfigureAwait(false);
                foreach (BalancedConnection connection in _connections.ToArray())
                    connection.EndIfIdle(_options.IdleTimeout, _options.HalfClosedTimeout);
            }
        }
        catch (OperationCanceledException)
        {
            // The balancer was disposed.
        }
    }
}
