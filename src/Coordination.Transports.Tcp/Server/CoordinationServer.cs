using System.Net;
using System.Net.Sockets;
using Coordination.Ensemble;
using Coordination.Ensemble.Internal;
using Coordination.Protocol;
using Coordination.Transports.Tcp.Server.FourLetterWords;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Serves an ensemble on a port, to every client that speaks ZooKeeper's protocol. It does not own the ensemble:
/// dispose that separately.
/// </summary>
public sealed partial class CoordinationServer : IAsyncDisposable
{
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new(); // Guards the connections.
    private readonly IndexedSet<ServerConnection> _connections = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly Socket _listener;
    private readonly RecurringWork _sweeping;
    private readonly Task _accepting;

    private CoordinationServer(CoordinationEnsemble ensemble, CoordinationServerOptions options)
    {
        Ensemble = ensemble;
        Options = options;
        Logger = SteadyLogger.Apart<CoordinationServer>(options.LoggerFactory);
        Limits = FrameLimits.Of(options, ensemble.Options.Limits);
        foreach ((string option, int bytes) in FrameLimits.FindNarrow(options, ensemble.Options.Limits))
            Log.Narrow(Logger, option, bytes, ensemble.Options.Limits.DataBytes);
        foreach ((string user, _) in options.SaslUsers.Where(static user => user.Value.Length == 0))
            Log.EmptyPassword(Logger, user);
        Ports = PortGroup.Of(ensemble);
        StartedAt = options.TimeProvider.GetTimestamp();
        _listener = Listening.Listen(options.EndPoint);
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!; // Not null: it is bound.
        Buffers = new BufferBudget(options.MaxTotalBufferedBytes);
        Lines = new PeerLines(options.TimeProvider);
        SnapshotsSize = new DirectorySize(() => ensemble.Places?.Snapshots);
        LogSize = new DirectorySize(() => ensemble.Places?.Log);
        _sweeping = new RecurringWork("end late connections", options.TimeProvider, SweepInterval, Logger, Sweep);
        Ports.Add(this);
        _accepting = new AcceptLoop(
            _listener,
            options.TimeProvider,
            Serve,
            (error, omitted) => Log.AcceptFailed(Logger, error, omitted))
        {
            IsPolled = IsPolled,
        }.RunAsync(_stopping.Token);
        Log.Listening(Logger, EndPoint);
    }

    /// <summary>Where it listens. If port 0 was asked for, it has the port that was taken.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>The ensemble that it serves.</summary>
    public CoordinationEnsemble Ensemble { get; }

    /// <summary>Sockets that are open.</summary>
    public int SocketCount
    {
        get
        {
            lock (_gate)
            {
                return _connections.Count;
            }
        }
    }

    internal CoordinationServerOptions Options { get; }

    internal bool IsSecure => Options.Tls is not null;

    /// <summary>Whether its sockets are on <see cref="SocketPoller"/>s, and not on the thread pool.</summary>
    internal bool IsPolled => Options.UsesOwnThreads && !IsSecure && SocketPoller.IsAvailable;

    internal ProtocolLimits Limits { get; }

    internal ILogger Logger { get; }

    internal PeerLines Lines { get; }

    internal BufferBudget Buffers { get; }

    internal DirectorySize SnapshotsSize { get; }

    internal DirectorySize LogSize { get; }

    internal long StartedAt { get; }

    /// <summary>This port and the others of its ensemble.</summary>
    internal PortGroup Ports { get; }

    internal ServerCounters Counters => Ports.Counters;

    internal IReadOnlyList<ServerConnection> Connections => ConnectionsThat(static _ => true);

    /// <summary>Begins to listen.</summary>
    /// <param name="ensemble">The ensemble to serve.</param>
    /// <param name="options">The options. They must not be changed afterwards. Null for the defaults.</param>
    /// <exception cref="OptionsValidationException">An option is out of its range.</exception>
    /// <exception cref="SocketException">The address or the port is not available.</exception>
    public static CoordinationServer Start(CoordinationEnsemble ensemble, CoordinationServerOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(ensemble);
        options ??= new CoordinationServerOptions();
        ValidateOptionsResult valid = new CoordinationServerOptionsValidator().Validate(name: null, options);
        return valid.Failed
            ? throw new OptionsValidationException(
                nameof(CoordinationServerOptions), typeof(CoordinationServerOptions), valid.Failures)
            : new CoordinationServer(ensemble, options);
    }

    /// <summary>
    /// Stops listening and ends every connection. Sessions are left as they are, as when a server dies.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (_stopping.IsCancellationRequested)
            return;
        _stopping.Cancel();
        _listener.Dispose();
        await _accepting.ConfigureAwait(false);
        await _sweeping.DisposeAsync().ConfigureAwait(false);
        foreach (ServerConnection connection in Connections)
        {
            connection.Abort();
            await connection.Running.ConfigureAwait(false);
        }

        // A connection ends on a thread that many clients share. The caller's code must not run there.
        if (SharedThread.IsCurrent)
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Ports.Remove(this);
        _stopping.Dispose();
        Log.Stopped(Logger, EndPoint);
    }

    internal void Forget(ServerConnection connection)
    {
        lock (_gate)
        {
            _connections.Remove(connection);
        }
    }

    private void Serve(Socket socket)
    {
        if (SocketCount >= Options.MaxSockets)
        {
            Counters.CountRefused();
            if (Lines.Refused.IsDue(out long omitted))
                Log.Refused(Logger, Options.MaxSockets, omitted);
            socket.Dispose();
            return;
        }

        var connection = new ServerConnection(this, socket);
        lock (_gate)
        {
            _connections.Add(connection);
        }

        connection.Start();
    }

    /// <summary>
    /// Ends the connections whose clients have not asked for a session in time, or were told to disconnect and have
    /// not.
    /// </summary>
    private void Sweep()
    {
        foreach (ServerConnection connection in ConnectionsThat(one => one.OwesFor > Options.HandshakeTimeout))
        {
            Counters.CountExpired();
            connection.Abort();
        }

        // While old answers arrive, a client of a closed connection does not move, and its session would expire.
        ConnectionsThat(static one => one.TimeoutMs > 0 && one.OwesFor.TotalMilliseconds > one.TimeoutMs / 2)
            .ForEach(static one => one.CloseWhenSent());
    }

    // A copy: a connection that is ended may remove itself at once.
    private List<ServerConnection> ConnectionsThat(Func<ServerConnection, bool> match)
    {
        lock (_gate)
        {
            return [.. _connections.Where(match)];
        }
    }
}
