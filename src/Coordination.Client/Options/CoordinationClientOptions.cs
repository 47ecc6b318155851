using Coordination.Calls;
using Microsoft.Extensions.Logging;

namespace Coordination;

/// <summary>How a client connects, waits and gives up. Every value has a working default.</summary>
public sealed class CoordinationClientOptions
{
    /// <summary>
    /// How long the ensemble keeps the session without hearing from the client, from 50 ms to 24 h; 10 s by default.
    /// The ensemble may grant another time-out: see <see cref="ICoordinationSession.Timeout"/>.
    /// </summary>
    public TimeSpan SessionTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The path that the client uses as its root. By default it is the chroot of the transport's connection string, or
    /// else <c>/</c>. The client does not create it.
    /// </summary>
    public ZPath Chroot { get; set; }

    /// <summary>
    /// The ACL of znodes that are created without one of their own; <see cref="Acl.Open"/> by default.
    /// </summary>
    public IReadOnlyList<Acl> DefaultAcl { get; set; } = Acl.Open;

    /// <summary>Identities that are proven on each connection before anything else is asked; none by default.</summary>
    public IList<AuthCredentials> Auth { get; } = [];

    /// <summary>Whether reads may be answered by a server that has lost its quorum; false by default.</summary>
    public bool AcceptsReadOnly { get; set; }

    /// <summary>
    /// A session to take over from another client or process. Null, the default, opens a new one. If the session is
    /// gone, a new one is opened all the same: compare <see cref="ICoordinationSession.Id"/>. The client waits for a
    /// server with a quorum, even with <see cref="AcceptsReadOnly"/>.
    /// </summary>
    public SessionTicket? Resume { get; set; }

    /// <summary>
    /// The approximate delay before the second attempt to reconnect, from 1 ms to 1 min; 50 ms by default. It doubles
    /// with every further attempt.
    /// </summary>
    public TimeSpan MinReconnectDelay { get; set; } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// The longest wait between two attempts to reconnect, from <see cref="MinReconnectDelay"/> to 10 min; 5 s by
    /// default. While a session stands it is at most a sixth of the session's time-out, on Apache ZooKeeper a tenth.
    /// With only the replica of the own process it is at most 250 ms, or <see cref="MinReconnectDelay"/>.
    /// </summary>
    public TimeSpan MaxReconnectDelay { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The most requests that may be unanswered at a time, from 1 to 100,000. Further calls wait for their turn. 1,000
    /// by default, because servers stop reading there.
    /// </summary>
    /// <remarks>
    /// Lower it if answers are large or the link is slow. An answer proves the session from the time its request was
    /// sent, and heartbeats queue behind unanswered requests. So the session is lost if the answers to one burst take
    /// longer than 90 % of its time-out, although the server is healthy. With the defaults, 1,000 gets of 1 MB at
    /// 100 MB/s are enough. The answers to a full burst should arrive within a third of the time-out.
    /// </remarks>
    public int MaxOutstandingRequests { get; set; } = 1_000;

    /// <summary>
    /// The most bytes that unanswered requests may hold, from 1 KiB to 1 GiB; 4 MiB by default. Further calls wait for
    /// their turn.
    /// </summary>
    public int MaxOutstandingBytes { get; set; } = 4 << 20;

    /// <summary>
    /// The most requests that may wait to be sent, while no server is connected or others are unanswered, from 1 to
    /// 100,000,000; 1,000,000 by default. Beyond it a call fails with <see cref="ErrorCode.ThrottledOp"/>, and did not
    /// happen.
    /// </summary>
    public int MaxWaitingRequests { get; set; } = 1_000_000;

    /// <summary>
    /// The most bytes that requests may hold while they wait to be sent, from 1 KiB to 1 GiB; 256 MiB by default.
    /// Beyond it a call fails as with <see cref="MaxWaitingRequests"/>. A single request may always wait.
    /// </summary>
    public int MaxWaitingBytes { get; set; } = 256 << 20;

    /// <summary>
    /// How long <see cref="CoordinationClient.ConnectAsync"/> and <see cref="CoordinationClient.ConnectOverAnyAsync"/>
    /// wait for the first server, from 1 ms to 24 h. After that they throw a <see cref="TimeoutException"/> that says
    /// why. Null, the default, waits for ever.
    /// </summary>
    public TimeSpan? ConnectTimeout { get; set; }

    /// <summary>
    /// How long dispose waits for the ensemble to confirm that the session is closed, from 0 to 1 h; 5 s by default.
    /// </summary>
    public TimeSpan CloseTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The <c>tickTime</c> of the Apache ZooKeeper ensemble, from 1 ms to 1 min. Null, the default, assumes the longest
    /// possible tick: half the session's time-out. The shorter the tick, the longer a lease outlasts a lost connection.
    /// With a time-out of 10 s that is 5 s if the tick is unknown, and 6.5 s for a tick of 2 s. It has no effect on an
    /// ensemble of this library.
    /// </summary>
    public TimeSpan? ServerTick { get; set; }

    /// <summary>
    /// The clock of all timers and timestamps. Null, the default, is <see cref="CoordinationTime.Default"/>.
    /// </summary>
    public TimeProvider? TimeProvider { get; set; }

    /// <summary>
    /// The log of the client, and of each recipe over it that has no other. If it is null, the default, warnings and
    /// errors go to <see cref="System.Diagnostics.Trace"/>.
    /// </summary>
    public ILoggerFactory? LoggerFactory { get; set; }

    /// <summary>
    /// How many connections may break while the same request is the oldest unanswered one. Then the request is given
    /// up. A server that cannot take a request, or cannot send its answer, ends the connection. Sent again without end,
    /// that request would keep all others from being answered. Null: a request is never given up.
    /// </summary>
    internal int? MostBrokenConnections { get; set; } = 3;

    /// <summary>How requests are numbered. Tests begin near the greatest xid.</summary>
    internal RequestNumbering Numbering { get; set; } = new();

    /// <summary>
    /// Draws the jitter of reconnects, and the first xid in a session that is taken up, by one caller at a time. Do not
    /// give two clients the same seed. Null, the default, is <see cref="System.Random.Shared"/>.
    /// </summary>
    public Random? Random { get; set; }

    /// <summary>Returns a copy, whose changes leave the options of the application as they are.</summary>
    internal CoordinationClientOptions Copy() => (CoordinationClientOptions)MemberwiseClone();
}
