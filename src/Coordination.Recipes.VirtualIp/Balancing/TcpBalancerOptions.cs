using System.Net;
using Coordination.Recipes.Naming;
using Coordination.Recipes.VirtualIp.Tracking;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Balancing;

/// <summary>Options of a <see cref="TcpBalancer"/>.</summary>
public sealed class TcpBalancerOptions
{
    /// <summary>
    /// Where clients connect: the virtual IP and a port. On Linux this host need not own the address yet. Port 0 takes
    /// a free one. Default: a free port of 127.0.0.1.
    /// </summary>
    public IPEndPoint EndPoint { get; set; } = new(IPAddress.Loopback, 0);

    /// <summary>The servers, unless <see cref="Service"/> names them. Default: none.</summary>
    public IList<RealServer> Servers { get; } = [];

    /// <summary>
    /// The name of a service. Its registered instances are the servers, and the balancer follows them. An instance that
    /// drains keeps its connections and gets no new ones. Default: null, for the list of <see cref="Servers"/>.
    /// </summary>
    public string? Service { get; set; }

    /// <summary>
    /// The znode below which services are registered. Default: <see cref="NamingExtensions.DefaultServicesPath"/>.
    /// </summary>
    public ZPath ServicesPath { get; set; } = NamingExtensions.DefaultServicesPath;

    /// <summary>The format of the instances. Default: <see cref="ServiceLayout.Coordination"/>.</summary>
    public ServiceLayout ServiceLayout { get; set; }

    /// <summary>
    /// Whether connections go to the port for TLS of an instance that has two ports. The balancer itself does not
    /// decrypt. Default: false.
    /// </summary>
    public bool UsesTlsPort { get; set; }

    /// <summary>The way to choose a server. Default: <see cref="BalancingStrategy.RoundRobin"/>.</summary>
    public BalancingStrategy Strategy { get; set; }

    /// <summary>
    /// Makes the check of a server, such as <c>server => new HttpCheck(new Uri($"http://{server}/health"))</c>. A
    /// server gets clients while its check succeeds; the weight of the check does not count. Null for no checks.
    /// Default: a <see cref="TcpCheck"/> of the server's port, which must fail three times in a row.
    /// </summary>
    public Func<RealServer, TrackedCheck>? Check { get; set; } =
        static server => new TcpCheck(server.Host, server.Port) { Fall = 3 };

    /// <summary>
    /// Whether the connections of a server are reset when its check fails, so that their clients can connect to another
    /// server. Default: false, so that a server can end its work although its check fails.
    /// </summary>
    /// <remarks>
    /// Checks over the network also fail while the thread pool of this process is full, so a long stall resets all
    /// connections. A greater <see cref="TrackedCheck.Timeout"/> or <see cref="TrackedCheck.Fall"/> outlasts a longer
    /// one.
    /// </remarks>
    public bool ResetsOnFailure { get; set; }

    /// <summary>The least sum of the weights of all servers that can serve, from 1. Default: 1.</summary>
    public int Quorum { get; set; } = 1;

    /// <summary>
    /// How far the sum must fall below <see cref="Quorum"/> before the quorum is lost, and rise above it before the
    /// quorum is back: from 0 to below <see cref="Quorum"/>. Default: 0.
    /// </summary>
    public int QuorumHysteresis { get; set; }

    /// <summary>
    /// The server that gets all new connections while the quorum is lost, and those that no other server can take. It
    /// is not checked. Default: null. Without it the servers that are left go on without a quorum.
    /// </summary>
    public RealServer? SorryServer { get; set; }

    /// <summary>
    /// The connections that are open at the same time, from 1. At the limit the next clients wait until one ends.
    /// Default: 10,000.
    /// </summary>
    public int MaxConnections { get; set; } = 10_000;

    /// <summary>
    /// The time in which a server must take a connection, from 1 ms to 10 min. After it, or after a refusal, the client
    /// gets another server: up to three, then up to three reserves, then the sorry server. Default: 3 s.
    /// </summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The time after which a connection is reset that relays nothing. Default: <see cref="Timeout.InfiniteTimeSpan"/>.
    /// A host that has vanished is noticed without it, after a minute and a half if the connection is idle.
    /// </summary>
    public TimeSpan IdleTimeout { get; set; } = Timeout.InfiniteTimeSpan;

    /// <summary>
    /// The same for a connection that one of its ends has closed, if the other end neither sends nor closes. Default:
    /// 2 min. <see cref="Timeout.InfiniteTimeSpan"/> for no limit.
    /// </summary>
    public TimeSpan HalfClosedTimeout { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The time that a host waits for the open connections when it stops, from 0 to 10 min. Default: 5 s. It stops
    /// sooner if they end.
    /// </summary>
    public TimeSpan DrainTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Whether each server first gets a header of the PROXY protocol, version 2, with the client's address. The server
    /// must expect it. Default: false, and servers see the address of the balancer.
    /// </summary>
    public bool SendsProxyHeader { get; set; }

    /// <summary>
    /// The bytes that one direction of a connection reads ahead, from 1 KiB to 1 MiB. Default: 64 KiB. An idle
    /// connection has no buffer.
    /// </summary>
    public int BufferBytes { get; set; } = 64 * 1024;

    /// <summary>The clock. Default: the system's.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;

    /// <summary>The log. Default: null, for the log of the coordination client, or none without a client.</summary>
    public ILoggerFactory? LoggerFactory { get; set; }
}
