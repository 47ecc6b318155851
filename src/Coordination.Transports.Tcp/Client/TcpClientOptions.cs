using System.Net;
using Coordination.Protocol;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Transports.Tcp.Client;

/// <summary>The options of a client's connections.</summary>
public sealed class TcpClientOptions
{
    /// <summary>
    /// How long it may take to connect to one server, including the lookup of its name, from 10 ms to 10 min; 5 s by
    /// default. The client may give up sooner, to save its session.
    /// </summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The longest answer that is accepted, bytes, from 1,024 to 1 GiB; 64 MiB by default, because a list of children
    /// may be longer than any request. A call with a longer answer fails with <see cref="ErrorCode.MarshallingError"/>.
    /// </summary>
    public int MaxAnswerBytes { get; set; } = 64 * 1024 * 1024;

    /// <summary>
    /// The longest request that is sent, bytes, from 1,024 to 1 GiB; 1 MiB − 1 by default, as on servers
    /// (<c>jute.maxbuffer</c>). A longer one is refused with <see cref="ErrorCode.BadArguments"/> before it is sent,
    /// because a server would close the connection. A server of this library announces its own limit, which applies if
    /// it is lower.
    /// </summary>
    public int MaxRequestBytes { get; set; } = ProtocolLimits.DefaultMaxFrameBytes;

    /// <summary>
    /// Draws the order of servers and addresses. Null, the default, is <see cref="System.Random.Shared"/>.
    /// </summary>
    public Random? Random { get; set; }

    /// <summary>The options for TLS. Null, the default, for connections without TLS.</summary>
    public TlsClientOptions? Tls { get; set; }

    /// <summary>
    /// The credentials for SASL DIGEST-MD5; null by default, for none. The client proves them on every connection,
    /// before any other request. If a server refuses them, the client stops, as with wrong credentials.
    /// </summary>
    public SaslCredentials? Sasl { get; set; }

    /// <summary>The clock for attempts to connect; the system's by default.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;

    /// <summary>The log; none by default.</summary>
    public ILoggerFactory LoggerFactory { get; set; } = NullLoggerFactory.Instance;

    /// <summary>Finds the addresses of a host, in tests; null for <see cref="ServerAddresses"/>.</summary>
    internal Func<HostAddress, CancellationToken, IPEndPoint[]>? Resolve { get; set; }
}
