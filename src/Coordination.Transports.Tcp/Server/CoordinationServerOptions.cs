using System.Net;
using Coordination.Diagnostics;
using Coordination.Protocol;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Tcp.Server;

/// <summary>The options of a server.</summary>
public sealed class CoordinationServerOptions
{
    /// <summary>ZooKeeper's port for clients.</summary>
    public const int DefaultPort = 2181;

    /// <summary>The address and port to listen on; port 0 takes a free one. 127.0.0.1:2181 by default.</summary>
    public IPEndPoint EndPoint { get; set; } = new(IPAddress.Loopback, DefaultPort);

    /// <summary>
    /// The longest frame accepted from a client, bytes, from 1,024 to 256 MiB. The default is ZooKeeper's
    /// <c>jute.maxbuffer</c>, 1 MiB − 1, or what the ensemble takes if that is more. Clients of this library know the
    /// limit, and refuse a longer request themselves. If one comes all the same, the answer is
    /// <see cref="ErrorCode.BadArguments"/>. The connection of any other client is closed, as by ZooKeeper.
    /// </summary>
    public int MaxFrameBytes
    {
        get => SetMaxFrameBytes ?? ProtocolLimits.DefaultMaxFrameBytes;
        set => SetMaxFrameBytes = value;
    }

    /// <summary>
    /// The most open sockets, including those without a session, from 1; 20,000 by default. A further one is closed at
    /// once.
    /// </summary>
    public int MaxSockets { get; set; } = 20_000;

    /// <summary>
    /// The most unanswered requests of one connection, from 1 to 100,000; 1,000 by default. At the limit the server
    /// stops reading from the connection. Nothing is lost: the client's own buffers fill, and it waits.
    /// </summary>
    public int MaxOutstanding { get; set; } = 1_000;

    /// <summary>
    /// The server stops reading from a connection while more bytes than this wait for its client, from 1 KiB; 256 KiB
    /// by default.
    /// </summary>
    public int HighWaterBytes { get; set; } = 256 * 1024;

    /// <summary>
    /// The most bytes that are kept for one client, from <see cref="HighWaterBytes"/>; 16 MiB by default. The limit
    /// holds separately for requests, answers and events. If requests or answers reach it, the server stops reading
    /// from the connection. If events exceed it, the connection is cut off. A client of this library then reconnects,
    /// and has its watches replayed. One answer may be longer: see <see cref="MaxAnswerBytes"/>.
    /// </summary>
    public int MaxBufferedBytes { get; set; } = 16 * 1024 * 1024;

    /// <summary>
    /// The most bytes of one list of znodes or one multi-read, from 1 KiB to 512 MiB. The default is an eighth of the
    /// memory that the process may use, and at most 64 MiB. A longer answer is refused with
    /// <see cref="ErrorCode.MarshallingError"/>. A character of a name counts as one byte.
    /// </summary>
    public int MaxAnswerBytes { get; set; } = (int)Math.Min(UsableMemoryBytes / 8, 64 << 20);

    /// <summary>
    /// The most bytes in the buffers of all connections together, from 1. The default is a quarter of the memory that
    /// the process may use, and at most 1 GiB. Unanswered requests count, and answers that are being sent, except for
    /// 128 KiB of each connection. If the others have used up the limit, a connection that needs more is closed. Its
    /// session stays.
    /// </summary>
    public long MaxTotalBufferedBytes { get; set; } = Math.Min(UsableMemoryBytes / 4, 1L << 30);

    /// <summary>
    /// How long a client may take to ask for a session and to get it, or to disconnect when it was told to, from 100 ms
    /// to 10 min; 10 s by default.
    /// </summary>
    public TimeSpan HandshakeTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The four-letter words that are answered: <c>srvr</c>, <c>ruok</c> and <c>mntr</c> by default; <c>*</c> stands
    /// for all. A replica that lets clients read without a quorum also answers <c>isro</c>, by which clients find a
    /// server that can write.
    /// </summary>
    public IList<string> FourLetterWords { get; } = ["srvr", "ruok", "mntr"];

    /// <summary>
    /// Whether <see cref="Admin.AdminServer"/> answers the command <c>snapshot</c>
    /// (<c>admin.snapshot.enabled</c>); false by default, unlike in ZooKeeper. A snapshot holds all data and the
    /// passwords of sessions. The command needs credentials that have every permission on the root. By default the
    /// root's ACL is open, and any user of this machine can make up such credentials: close it before you allow the
    /// command.
    /// </summary>
    public bool AllowSnapshotCommand { get; set; }

    /// <summary>
    /// The shortest time from the beginning of one such snapshot to that of the next
    /// (<c>admin.rateLimiterIntervalInMS</c>), up to 24 h; 5 min by default. None begins while another is being sent.
    /// </summary>
    public TimeSpan SnapshotCommandInterval { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Whether the server handles requests on threads of its own, one for every two processors; false by default. It is
    /// then faster, above all with many requests at a time, and a full thread pool delays no new client, answer or
    /// event. Only a change of members waits for it. On Linux and without TLS only: otherwise the thread pool handles
    /// the requests.
    /// </summary>
    public bool UsesOwnThreads { get; set; }

    /// <summary>
    /// The accounts for SASL DIGEST-MD5: passwords by user name, as the <c>user_NAME</c> entries of ZooKeeper's JAAS
    /// section <c>Server</c>. Without accounts, the default, the server refuses SASL and keeps the connection. With
    /// accounts, it tells a client that its login failed, and ends the connection. The mechanism is old (RFC 6331), so
    /// use it only with TLS. Java clients from ZooKeeper 3.9 on use it only if they are started with
    /// <c>-Dzookeeper.fips-mode=false</c>.
    /// </summary>
    public IReadOnlyDictionary<string, string> SaslUsers { get; set; } = new Dictionary<string, string>();

    /// <summary>
    /// The options for TLS. The port then speaks nothing else. Null, the default, for a port without TLS. An ensemble
    /// may have one port of each kind.
    /// </summary>
    public TlsServerOptions? Tls { get; set; }

    /// <summary><see cref="MaxFrameBytes"/>, if it was set.</summary>
    internal int? SetMaxFrameBytes { get; private set; }

    /// <summary>The clock; the system's by default.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;

    /// <summary>The log. By default warnings and errors go to <see cref="System.Diagnostics.Trace"/>.</summary>
    public ILoggerFactory LoggerFactory { get; set; } = TraceLoggerFactory.Instance;

    // In a container, this follows from the container's limit.
    private static long UsableMemoryBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
}
