using System.Globalization;
using System.Net;
using Coordination.Ensemble.Internal;
using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Connects to servers that speak ZooKeeper's protocol: servers of this library, or an Apache ZooKeeper ensemble. The
/// list of servers is shuffled once, and each connection of a client goes to the next one. The client itself
/// reconnects, resumes its session and arms its watches again.
/// </summary>
/// <remarks>
/// Servers of this library are recognised by the handshake (RAFT.md §6.4). Others see only ZooKeeper's protocol.
/// </remarks>
public sealed partial class TcpTransport : ITransport, IExplainedTransport, ISharedTransport
{
    /// <summary>How many refusals by each server are not logged, because it may be starting.</summary>
    private const int MostSilentRefusals = 3;

    /// <summary>The longest event. Its path was in a request before, so it is no longer than a request.</summary>
    internal const int LongestEventBytes = ProtocolLimits.DefaultMaxFrameBytes;

    private readonly HostAddress[] _hosts;
    private readonly Dictionary<HostAddress, PlainRetries> _plainRetries;
    private readonly Obstacle _obstacle = new();
    private readonly ServerOrder _order; // For callers of Open, such as a transport that wraps this one.
    private readonly Lock _gate = new();
    private readonly HashSet<HostAddress> _unreached = []; // Since any server was reached.
    private uint _clients;

    // Handshakes that were not answered, one after the other.
    private int _refusals;

    /// <summary>Creates a transport to the servers of a connection string.</summary>
    /// <param name="connectionString">The servers, and the client's root.</param>
    /// <param name="options">The options. They must not be changed afterwards. Null for the defaults.</param>
    /// <exception cref="OptionsValidationException">An option is out of its range.</exception>
    public TcpTransport(ConnectionString connectionString, TcpClientOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(connectionString);
        Options = options ?? new TcpClientOptions();
        ValidateOptionsResult valid = new TcpClientOptionsValidator().Validate(name: null, Options);
        if (valid.Failed)
            throw new OptionsValidationException(nameof(TcpClientOptions), typeof(TcpClientOptions), valid.Failures);

        Servers = connectionString;
        _hosts = [.. connectionString.Hosts];
        (Options.Random ?? Random.Shared).Shuffle(_hosts);
        var lookups = new HostLookups(
            WorkScheduler.ThreadPool, Options.TimeProvider, Dns.GetHostAddresses, ServerAddresses.Grace);
        Resolve = Options.Resolve ?? new ServerAddresses(_hosts, lookups).Find;
        _order = new ServerOrder(this, _hosts, first: 0);
        _plainRetries = _hosts.Distinct().ToDictionary(static host => host, static _ => new PlainRetries());

        // Apache ZooKeeper limits paths and transactions only by the frame. So the answers may have any path and any
        // number of operations that fit into one.
        Limits = new ProtocolLimits
        {
            MaxFrameBytes = Options.MaxAnswerBytes,
            MaxPathBytes = Math.Max(Options.MaxAnswerBytes, LongestEventBytes),
            MaxOperations = Options.MaxAnswerBytes,
        };
        Logger = SteadyLogger.Apart<TcpTransport>(Options.LoggerFactory);
    }

    /// <summary>The servers.</summary>
    public ConnectionString Servers { get; }

    /// <inheritdoc />
    public ZPath Chroot => Servers.Chroot;

    string? IExplainedTransport.Obstacle => _obstacle.Text;

    internal TcpClientOptions Options { get; }

    /// <inheritdoc cref="ServerAddresses.Find" />
    internal Func<HostAddress, CancellationToken, IPEndPoint[]> Resolve { get; }

    internal ProtocolLimits Limits { get; }

    internal ILogger Logger { get; }

    /// <inheritdoc />
    public ITransportConnection Open(IConnectionSink sink)
    {
        ArgumentNullException.ThrowIfNull(sink);
        return _order.Open(sink);
    }

    ITransport ISharedTransport.ForOneClient() =>
        new ServerOrder(this, _hosts, first: (int)((Interlocked.Increment(ref _clients) - 1) % _hosts.Length));

    /// <summary>The servers, as messages name them.</summary>
    public override string ToString() => $"the servers {Servers}";

    /// <summary>Connects to one server. When all of them have failed, that is logged once.</summary>
    internal async Task<DialledServer> DialAsync(
        HostAddress host, AddressFinder find, CancellationToken cancellationToken)
    {
        _obstacle.Begin(host);
        try
        {
            DialledServer server =
                await Dialler.DialAsync(host, find, Options, cancellationToken).ConfigureAwait(false);
            lock (_gate)
                _unreached.Clear();
            _obstacle.Reached(host);
            Log.Dialled(Logger, host);
            return server;
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            _obstacle.Fail($"{host} cannot be reached ('{Describe(error)}')");
            if (IsLastToFail(host))
                Log.Unreachable(Logger, Servers, host, Describe(error));
            throw;
        }
    }

    private bool IsLastToFail(HostAddress host)
    {
        lock (_gate)
            return _unreached.Add(host) && _unreached.IsSupersetOf(_hosts);
    }

    private string Describe(Exception error) => error is OperationCanceledException
        ? string.Create(
            CultureInfo.InvariantCulture, $"it has not answered for {Options.ConnectTimeout.TotalSeconds} s")
        : error.Message;

    /// <summary>A server has answered a handshake.</summary>
    internal void OnGreeted()
    {
        _obstacle.Clear();
        Volatile.Write(ref _refusals, 0);
    }

    /// <summary>A connection has ended before a server answered the handshake.</summary>
    /// <param name="host">The server.</param>
    /// <param name="why">The error; null if the client has given up the connection.</param>
    internal void OnBroken(HostAddress host, string? why)
    {
        if (why is null)
            _obstacle.GiveUp();
        else
            _obstacle.Fail($"{host} cannot be used ('{why}')");
    }

    /// <summary>
    /// A server closed the connection instead of answering the handshake. When none answers any more, that is logged
    /// once.
    /// </summary>
    /// <param name="host">The server.</param>
    /// <param name="isGivenUp">Whether the client has left before.</param>
    internal void OnRefused(HostAddress host, bool isGivenUp = false)
    {
        if (isGivenUp)
        {
            _obstacle.GiveUp();
            return;
        }

        _obstacle.Fail($"{host} closes the connection instead of opening a session; it may have no quorum, too many "
            + "connections from this address or too many sessions, or be behind what this client has seen");
        if (Interlocked.Increment(ref _refusals) == MostSilentRefusals * _hosts.Length)
            Log.Refused(Logger, Servers, host);
    }

    /// <summary>Decides about plain handshakes with a server.</summary>
    internal PlainRetries PlainRetriesOf(HostAddress host) => _plainRetries[host];
}
