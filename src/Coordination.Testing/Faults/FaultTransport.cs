using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Adds faults between a client and any transport: slow and lost messages, broken and refused connections. A seed
/// decides which of them happen. The test can also cut the client off and end its session.
/// </summary>
/// <remarks>
/// In a simulation every client process has one already: see <see cref="Simulation.InMemory"/>. Alone it serves a test
/// of one client on any clock. On real threads the drawn faults are the same, but the order of the threads is not.
/// Only a simulation acts on the rates of partitions, expiries, pauses and crashes.
/// </remarks>
public sealed class FaultTransport : ITransport
{
    // Outside of a simulation nothing tells when the test is over.
    private static readonly TimeSpan LongestEnding = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly SimulatedProcess? _process;
    private readonly IReadOnlyList<Func<ServerEnd>> _servers;
    private readonly List<FaultConnection> _connections = [];
    private readonly SeededRandom _handshakes;
    private readonly List<Cut> _cuts = []; // They may overlap.
    private StruckFault? _cut; // Null while the client is not cut off.

    /// <summary>Adds faults to a transport.</summary>
    /// <param name="inner">The transport that carries the requests.</param>
    /// <param name="faults">The kinds of faults and their rates. A swarm draws its mix in this call.</param>
    /// <param name="seed">The same seed gives the same faults.</param>
    /// <param name="timeProvider">The clock that delays messages.</param>
    public FaultTransport(ITransport inner, Faults faults, ulong seed, TimeProvider timeProvider)
        : this([To(inner, timeProvider)], faults, new SeededRandom(seed), timeProvider, process: null)
    {
    }

    /// <param name="servers">The servers; each is looked up when a connection is opened.</param>
    /// <param name="faults">The kinds of faults and their rates.</param>
    /// <param name="random">The source of all draws.</param>
    /// <param name="process">The client process.</param>
    internal FaultTransport(
        IReadOnlyList<Func<ServerEnd>> servers, Faults faults, SeededRandom random, SimulatedProcess process)
        : this(servers, faults, random, process.TimeProvider, process) => process.Crashed += AbortAll;

    private FaultTransport(
        IReadOnlyList<Func<ServerEnd>> servers,
        Faults faults,
        SeededRandom random,
        TimeProvider near,
        SimulatedProcess? process)
    {
        ArgumentNullException.ThrowIfNull(faults);
        ArgumentNullException.ThrowIfNull(near);
        faults.Validate();
        _servers = servers;
        _process = process;
        Sessions = process?.Simulation.Ensemble?.Sessions ?? new OpenSessions();
        Random = random;
        Dice = new FaultDice(random.Fork("faults"), process);
        _handshakes = random.Fork("handshakes");
        Faults = faults.DrawMix(random);
        Near = near;
    }

    /// <summary>
    /// The faults of messages and calls from now on. The other faults of a simulation go on until
    /// <see cref="Simulation.StopFaults"/>.
    /// </summary>
    public Faults Faults { get; set; }

    /// <inheritdoc />
    public ZPath Chroot => _servers[0]().Transport.Chroot;

    /// <summary>A transport for each single server. All of them share the faults of this one.</summary>
    internal IEnumerable<ITransport> Ways => _servers.Select(server => new Way(this, server));

    /// <summary>Whether the client is cut off in at least one direction.</summary>
    public bool IsCut => LinkToFar.IsCut || LinkToNear.IsCut;

    /// <summary>
    /// The source of all draws except those of <see cref="Dice"/>. Each caller holds its own lock. Connections on real
    /// threads share it safely, but in no fixed order.
    /// </summary>
    internal SeededRandom Random { get; }

    /// <summary>Decides which messages and calls suffer a fault.</summary>
    internal FaultDice Dice { get; }

    /// <summary>Whether the client's process has crashed. Its code may still run on to its next wait.</summary>
    internal bool IsCrashed => _process is { IsCrashed: true };

    /// <summary>The sessions that can be ended.</summary>
    internal OpenSessions Sessions { get; }

    /// <summary>Raised after each answer, before the code that waits for it continues.</summary>
    internal event Action? Answered;

    internal TimeProvider Near { get; }

    internal FaultLink LinkToFar { get; } = new();

    internal FaultLink LinkToNear { get; } = new();

    /// <inheritdoc />
    public ITransportConnection Open(IConnectionSink sink)
    {
        ArgumentNullException.ThrowIfNull(sink);
        return Open(_servers[0](), sink);
    }

    /// <summary>Breaks every connection. The client may reconnect at once.</summary>
    public void Disconnect()
    {
        _process?.Simulation.Journal.Add(_process, FaultKind.Disconnect);
        foreach (FaultConnection connection in Connections())
            connection.Break();
    }

    /// <summary>Cuts the client off until <see cref="Heal"/>: messages wait, and no new connection succeeds.</summary>
    /// <param name="requests">Whether requests wait.</param>
    /// <param name="answers">Whether answers wait.</param>
    public void Partition(bool requests = true, bool answers = true) => Begin(new Cut(requests, answers));

    /// <summary>Cuts the client off for a time. Its other partitions last as long as they would without this.</summary>
    internal void Partition(FaultKind kind, TimeSpan time, TimeProvider clock)
    {
        var cut = new Cut(requests: kind != FaultKind.PartitionAnswers, answers: kind != FaultKind.PartitionRequests);
        Begin(cut);
        new DelayedWork(clock, () => End(cut.Equals)).Start(time);
    }

    /// <summary>Ends all partitions. The messages that waited arrive.</summary>
    public void Heal() => End(static _ => true);

    /// <summary>
    /// Ends the session of each client of this transport, connected or not: a second connection takes the session over
    /// by its ticket and closes it. This works with every transport. The client learns of it when it is disconnected.
    /// Before the first session the call does nothing. Attempts are repeated until one succeeds, or until the faults
    /// end by <see cref="Simulation.StopFaults"/>. Outside of a simulation they end after one to two minutes.
    /// </summary>
    /// <remarks>
    /// The session ends before the client's <see cref="ICoordinationSession.ValidUntil"/>, unlike one that expires
    /// after silence. So two processes may believe that they hold the same lock, and only the fencing token tells them
    /// apart.
    /// </remarks>
    public void ExpireSession()
    {
        OpenSessions.Session[] sessions = Sessions.Of(this);
        if (sessions.Length > 0)
            _process?.Simulation.Journal.Add(_process, FaultKind.EndSession);
        foreach (OpenSessions.Session session in sessions)
        {
            Tell("is to lose its session", session.Ticket.Id.ToString());
            EndingOf(session).Start();
        }
    }

    /// <summary>The longest time-out of the sessions on these connections; zero if there is none.</summary>
    internal TimeSpan SessionTimeout =>
        Connections().Select(connection => connection.SessionTimeout).Append(default).Max();

    /// <summary>The newest zxid of the replicas at the ends of these connections; null if there is none.</summary>
    internal Zxid? ServedZxid => Connections().Select(static connection => connection.Server)
        .Select(static server => server.IsGone ? null : server.Ensemble?.Invoke().LastZxid).Max();

    internal TimeSpan DrawLatency() =>
        Dice.Strike(FaultKind.SlowMessage, Faults.SlowMessage, Faults.MaxLatency, Faults.MaxSlowLatency)
        ?? Random.NextTime(Faults.MinLatency, Faults.MaxLatency);

    /// <summary>Opens the server's end of a connection, by the full handshake or by the plain one.</summary>
    internal ITransportConnection OpenFar(ServerEnd server, IConnectionSink sink)
    {
        if (server.Ensemble is not { } ensemble || !_handshakes.Chance(Faults.PlainHandshake))
            return server.Transport.Open(sink);
        Tell("uses the plain handshake");
        return new PlainConnection(ensemble(), sink);
    }

    /// <summary>The client has an answer. The code that waits for it continues in a later item.</summary>
    internal void OnAnswered()
    {
        if (Dice.TakePlanned(FaultKind.PauseAtAnswer) is { } time)
            _process?.Pause(time);
        Answered?.Invoke();
    }

    /// <summary>The time until an end of a connection notices that it is closed.</summary>
    internal TimeSpan DrawPatience() => Random.NextTime(Faults.MinLatency, 50 * Faults.MaxLatency.Finite());

    /// <summary>
    /// The time for which a silently broken connection still looks alive: mostly longer than a client waits.
    /// </summary>
    internal TimeSpan DrawSilence() => Random.NextTime(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2));

    /// <summary>The delay of the last requests on an abandoned connection.</summary>
    internal TimeSpan DrawLateness() => Random.NextTime(Faults.MaxLatency, Faults.MaxLateness);

    internal void Forget(FaultConnection connection)
    {
        connection.Server.Process?.Crashed -= connection.Break;
        lock (_lock)
            _connections.Remove(connection);
    }

    /// <param name="what">The event, as a verb.</param>
    /// <param name="subject">The object of the event. Its text is made only if somebody reads it.</param>
    /// <param name="number">A number that belongs to the event.</param>
    internal void Tell(string what, object? subject = null, long? number = null) =>
        _process?.Tell(what, subject, number);

    private SessionEnding EndingOf(OpenSessions.Session session)
    {
        if (_process?.Simulation is not { Ensemble: { } ensemble } simulation)
        {
            return new SessionEnding(_servers[0], session.Ticket, Near)
            {
                Credentials = session.Credentials,
                GoesOn = static waited => waited < LongestEnding,
            };
        }

        bool wereStopped = simulation.AreFaultsStopped;
        return new SessionEnding(ensemble.FindLeader, session.Ticket, simulation.FaultClock)
        {
            GoesOn = _ => wereStopped || !simulation.AreFaultsStopped,
        };
    }

    private void Begin(Cut cut)
    {
        (string how, FaultKind kind) = cut switch
        {
            { Requests: true, Answers: true } => ("both ways", FaultKind.Partition),
            { Requests: true } => ("towards the ensemble", FaultKind.PartitionRequests),
            _ => ("from the ensemble", FaultKind.PartitionAnswers),
        };
        Tell("is cut off", how);
        lock (_lock)
            _cuts.Add(cut);
        if (cut.Requests)
            LinkToFar.Cut();
        if (cut.Answers)
            LinkToNear.Cut();
        _cut ??= _process?.Simulation.Journal.Add(_process, kind);
    }

    private void End(Predicate<Cut> isOver)
    {
        Cut[] left;
        lock (_lock)
        {
            _cuts.RemoveAll(isOver);
            left = [.. _cuts];
        }

        if (left.Length == 0)
        {
            if (IsCut)
                Tell("is no longer cut off");
            _cut?.Until = _process?.Simulation.Elapsed;
            _cut = null;
        }

        if (!left.Any(static cut => cut.Requests))
            LinkToFar.Heal();
        if (!left.Any(static cut => cut.Answers))
            LinkToNear.Heal();
    }

    private FaultConnection[] Connections()
    {
        lock (_lock)
            return [.. _connections];
    }

    private void AbortAll()
    {
        foreach (FaultConnection connection in Connections())
            connection.Abort();
    }

    private static Func<ServerEnd> To(ITransport inner, TimeProvider timeProvider)
    {
        ArgumentNullException.ThrowIfNull(inner);
        var server = new ServerEnd(inner, timeProvider);
        return () => server;
    }

    private FaultConnection Open(ServerEnd server, IConnectionSink sink)
    {
        var connection = new FaultConnection(this, server, sink);
        server.Process?.Crashed += connection.Break;
        lock (_lock)
            _connections.Add(connection);
        connection.Open();
        return connection;
    }

    private sealed class Cut(bool requests, bool answers)
    {
        public bool Requests => requests;

        public bool Answers => answers;
    }

    private sealed class Way(FaultTransport all, Func<ServerEnd> server) : ITransport
    {
        public ZPath Chroot => all.Chroot;

        public ITransportConnection Open(IConnectionSink sink) => all.Open(server(), sink);
    }
}
