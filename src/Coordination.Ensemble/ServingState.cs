using System.Runtime.InteropServices;
using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Internal;
using Coordination.Ensemble.Requests;
using Coordination.Ensemble.Security;
using Coordination.Ensemble.Sessions;
using Coordination.Ensemble.Watches;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Watches;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble;

/// <summary>
/// The state that one exclusion guards: the tree, the watches, the sessions served here, and everything that waits to
/// be sent. Every member but <see cref="Wake"/> and <see cref="Forget"/> is called inside <see cref="Gate"/>. It is
/// held for one request, for at most 16 sets and creations, or for at most 256 commands or gets. It is never held while
/// a sink, a logger or a scheduler is called.
/// </summary>
/// <remarks>
/// Measured for the gate, per uncontended entry and exit: <see cref="Lock"/> 13 ns, Monitor 13 ns, a spinning word 5
/// ns. But a thread that spins, while the holder has lost its processor or applies 256 commands, burns the time that
/// the holder needs.
/// </remarks>
internal sealed class ServingState
{
    // As long as ZooKeeper's (QuorumPeer, "roZkMgr").
    private static readonly TimeSpan PatienceOfReaders = TimeSpan.FromSeconds(2);

    private readonly List<Change> _changes = [];
    private readonly Stack<EnsembleConnection> _overrun = new(); // Their watches may still be armed.
    private readonly WokenConnections _woken;
    private long _suspendedAt;
    private TimeSpan _election;

    public ServingState(EnsembleOptions options, ZnodeTree tree, ICommandLog log, ILogger logger)
    {
        Options = options;
        Tree = tree;
        tree.AnnounceMemoryTo(FreshPages.Ask);
        Log = log;
        Gathering = log as IGatheringLog;
        OrdersAtOnce = log.OrdersAtOnce;
        IsSuspended = options.BeginsSuspended;
        Logger = logger;
        Refusals = new Refusals(options.TimeProvider);
        Connections = new ConnectionRegistry(options.Limits, Refusals);
        Rules = new RequestRules(options.Limits);
        Bodies = new CommandBodies(log);
        Authenticator = new Authenticator(options);
        Scheduler = WorkScheduler.For(options.TimeProvider);
        Deliveries = DeliveryThreads.InPlaceOf(Scheduler);
        _woken = new WokenConnections(Gate, Deliveries);
        Changes = new ChangeLog(tree.LastZxid, options.Limits.LoggedChanges, options.Limits.LoggedBytes);
        WaitingEvents = new EventBudget(options.Limits.WaitingEvents);
        CatchUps = new CatchUpThrottle(this);
        Sessions = new ServedSessions(this);
        Handshakes = new Handshakes(this);
        Held = new HeldRequests(this);
        Pings = new WaitingPings(this);
    }

    public Lock Gate { get; } = new();

    public EnsembleOptions Options { get; }

    public ZnodeTree Tree { get; private set; }

    /// <summary>The zxid before the first command of a cluster; none for other ensembles.</summary>
    public Zxid Founded { get; set; }

    public ICommandLog Log { get; }

    /// <summary>The log, if it is one that gathers; may be asked outside of the gate.</summary>
    public IGatheringLog? Gathering { get; }

    /// <inheritdoc cref="ICommandLog.OrdersAtOnce" />
    public bool OrdersAtOnce { get; }

    public ILogger Logger { get; }

    public RequestRules Rules { get; }

    public CommandBodies Bodies { get; }

    public Authenticator Authenticator { get; }

    public IWorkScheduler Scheduler { get; }

    /// <inheritdoc cref="DeliveryThreads" />
    public IWorkScheduler Deliveries { get; }

    public WatchTable<EnsembleConnection> Watches { get; } = new();

    public ChangeLog Changes { get; private set; }

    public EventBudget WaitingEvents { get; }

    public CatchUpThrottle CatchUps { get; }

    public ServedSessions Sessions { get; }

    public Handshakes Handshakes { get; }

    public ConnectionRegistry Connections { get; }

    public HeldRequests Held { get; }

    public WaitingPings Pings { get; }

    public Refusals Refusals { get; }

    public EnsembleCounters Counters { get; } = new();

    /// <summary>
    /// The exception with which a command broke off. The tree may be wrong since, so no client is served. Null if
    /// nothing has failed.
    /// </summary>
    public Exception? Failure { get; private set; }

    /// <summary>Whether there are other replicas.</summary>
    public bool IsOneOfSeveral { get; set; }

    /// <summary>
    /// Changes the members for a client within a time, or says why it cannot; null if no client may ask for it.
    /// </summary>
    public Func<ReconfigRequest, TimeSpan, ValueTask<(ErrorCode Code, string? Reason)>>? Reconfigure { get; set; }

    /// <summary>Whether this replica looks for empty containers and znodes past their time to live.</summary>
    public bool Leads { get; set; } = true;

    /// <summary>
    /// The timestamp until which clients may be answered. The other replicas may have given up one that was stopped for
    /// a while, and it learns that only later. Written from any thread.
    /// </summary>
    public long ServesUntil;

    /// <summary>
    /// Whether no client is served, and no session expires, until the replica has caught up. May be read outside of the
    /// gate.
    /// </summary>
    public bool IsSuspended
    {
        get => Volatile.Read(ref field);
        set
        {
            if (value && !field)
                BeginSeekingQuorum();
            Volatile.Write(ref field, value);
        }
    }

    /// <summary>
    /// Whether clients that accept it may read without a quorum. That begins only after a while: most replicas find a
    /// quorum sooner, and then all clients have to move once more.
    /// </summary>
    public bool ServesReaders => IsSuspended && Options.ServesReadOnly && Tree.LastZxid != Tree.Begin
        && Options.TimeProvider.GetElapsedTime(_suspendedAt) >= _election + PatienceOfReaders;

    /// <summary>Begins the time after which <see cref="ServesReaders"/> may be true.</summary>
    /// <param name="election">The time that a sound cluster may need first. It is added.</param>
    public void BeginSeekingQuorum(TimeSpan election = default) =>
        (_suspendedAt, _election) = (Options.TimeProvider.GetTimestamp(), election);

    /// <summary>
    /// Orders a command; true if it is applied already. False if its answer comes later, or never, as applying it has
    /// failed.
    /// </summary>
    public bool TryCommit(in Command command, object? origin, out Answer<Response> answer)
    {
        answer = default;
        if (!Log.TryOrder(command, origin, out Zxid zxid, out long timeMs))
            return false;
        try
        {
            answer = Apply(command with { Zxid = zxid, TimeMs = timeMs });
            return true;
        }
        catch (Exception error)
        {
            Fail(error);
            return false;
        }
    }

    /// <summary>Makes a command of the ensemble itself.</summary>
    public static Command CommandOf(IRequest body) =>
        new(default, 0, SessionId.None, 0, 0, 0, Identities.Anonymous, body);

    /// <summary>Orders a command of the ensemble itself, unless the log has no room for it.</summary>
    /// <param name="command">The command.</param>
    /// <param name="origin">The object with which the log hands it back; null if its outcome does not matter.</param>
    /// <returns>Whether the log has taken it.</returns>
    public bool TryPropose(in Command command, object? origin = null)
    {
        bool isOfSession = command.Body is ExpireSessionRequest or CloseSessionRequest or AttachSessionRequest;
        if (Failure is not null || IsSuspended || (!OrdersAtOnce && (isOfSession ? !Log.HasReserve : Log.IsBusy)))
            return false;
        if (TryCommit(command, origin, out Answer<Response> answer))
            Sessions.OnApplied(command, answer, opener: null);
        return true;
    }

    /// <summary>
    /// Stops serving for good. Half of a command may have been applied, so the answers of this replica could differ
    /// from those of all others.
    /// </summary>
    public void Fail(Exception error)
    {
        if (Failure is not null)
            return;
        Failure = error;
        Connections.CloseAll(CloseReason.Disconnected);
    }

    /// <summary>Applies a committed command. The events that it fires leave before any later answer.</summary>
    public Answer<Response> Apply(in Command command)
    {
        Counters.Commands++;
        _changes.Clear();
        Answer<Response> answer = Tree.Apply(command, _changes);
        if (_changes.Count == 0)
            return answer;

        var delivery = new EventDelivery(this, _overrun);
        if (_changes.Count > EventBudget.Reserve)
            delivery.CutOffFlooded(CollectionsMarshal.AsSpan(_changes));
        foreach (ref readonly Change change in CollectionsMarshal.AsSpan(_changes))
        {
            Changes.Add(change);
            Watches.Trigger(change, ref delivery);
            while (_overrun.TryPop(out EnsembleConnection? overrun))
                Watches.DisarmAll(overrun); // So the rest of a long command costs nothing for it.
        }

        return answer;
    }

    /// <summary>Replaces the tree; no client is connected.</summary>
    public void Install(ZnodeTree tree)
    {
        Tree = tree;
        tree.AnnounceMemoryTo(FreshPages.Ask);
        if (!PlantedBugs.IsOn(PlantedBugs.ChangesOutliveTree))
            Changes = new ChangeLog(tree.LastZxid, Options.Limits.LoggedChanges, Options.Limits.LoggedBytes);
        if (!PlantedBugs.IsOn(PlantedBugs.ForgetsSessions))
            Sessions.RestoreAll();
    }

    /// <summary>Whether it is certain that the other replicas have not given this one up.</summary>
    public bool IsProven =>
        !IsOneOfSeveral || Options.TimeProvider.GetTimestamp() <= Volatile.Read(ref ServesUntil)
        || PlantedBugs.IsOn(PlantedBugs.ServesUnproven);

    /// <summary>Whether a request may be answered at once. Costs nothing if there is one replica.</summary>
    public bool MayAnswer => !IsOneOfSeveral || IsSuspended
        || (Options.TimeProvider.GetTimestamp() <= Math.Min(Volatile.Read(ref ServesUntil), Held.BeginAt)
            && !Sessions.HasAnnouncedMoves); // In this order: a move is announced before the proof that follows it.

    /// <summary>
    /// Whether clients may stay connected. If not, all are disconnected. Those of moved sessions are disconnected in
    /// any case, so check a connection afterwards. Call <see cref="Wake"/> when the gate is left.
    /// </summary>
    public bool MayServeOrLetGo()
    {
        if (MayAnswer)
            return true;
        if (!IsProven)
        {
            Suspend();
            return false;
        }

        Sessions.LetMovedGo();
        Held.OnRequest();
        return true;
    }

    /// <summary>Disconnects all clients.</summary>
    public void Suspend()
    {
        if (!IsSuspended)
        {
            if (Connections.Count > 0)
                Refusals.Suspensions.Add();
            Sessions.Interrupt();
        }

        IsSuspended = true;
        Held.AreHeld = false;
        Connections.CloseAll(CloseReason.Disconnected);
    }

    /// <summary>Whether a connection has room for these events, in addition to those that wait already.</summary>
    public bool HasRoomFor(EnsembleConnection connection, List<WatchEvent> events)
    {
        long bytes = connection.Outbox.EventBytes;
        foreach (WatchEvent change in events)
            bytes += new OutboundItem(change).Bytes;
        return bytes <= connection.MostWaitingBytes && connection.Outbox.HasBudgetFor(events.Count)
            && connection.Outbox.Waiting + events.Count < Options.Limits.Undelivered;
    }

    /// <summary>Adds an item to a connection's outbox. Call <see cref="Wake"/> when the gate is left.</summary>
    public void Enqueue(EnsembleConnection connection, in OutboundItem item)
    {
        Outbox outbox = connection.Outbox;

        // Nothing may follow a dropped item. A later zxid would make the client re-arm its watches past that item.
        bool isTooMuch = connection.IsOverrun || outbox.Waiting >= Options.Limits.Undelivered
            || (item.Body is WatchEvent && outbox.EventBytes > connection.MostWaitingBytes);
        if (isTooMuch && item.Body is not CloseReason)
        {
            CutOff(connection);
            return;
        }

        outbox.Add(item);
        Schedule(connection);
    }

    /// <summary>
    /// Drops all later items of a connection. Its own delivery closes it: the caller may be in a loop over its watches.
    /// </summary>
    public void CutOff(EnsembleConnection connection)
    {
        connection.IsOverrun = true;
        Rouse(connection);
        Schedule(connection);
    }

    /// <summary>Resumes the delivery of a connection that is over, although its sink has no room.</summary>
    public void Rouse(EnsembleConnection connection)
    {
        if (!connection.Outbox.IsPaused)
            return;
        connection.Outbox.IsPaused = false;
        _woken.Add(connection);
    }

    /// <inheritdoc cref="WokenConnections.PostLater" />
    public void PostLater(IWorkScheduler scheduler, IThreadPoolWorkItem work) => _woken.PostLater(scheduler, work);

    /// <inheritdoc cref="WokenConnections.Take" />
    public EnsembleConnection? TakeWoken() => _woken.Take();

    /// <summary>A connection has been told its end. Called outside of the gate.</summary>
    public void Forget(EnsembleConnection connection)
    {
        lock (Gate)
        {
            Connections.Remove(connection);
        }
    }

    /// <inheritdoc cref="WokenConnections.Wake" />
    public void Wake(EnsembleConnection? woken, EnsembleConnection? caller = null) => _woken.Wake(woken, caller);

    /// <inheritdoc cref="WokenConnections.WakeTogether" />
    public void WakeTogether(EnsembleConnection? woken) => _woken.WakeTogether(woken);

    private void Schedule(EnsembleConnection connection)
    {
        if (connection.Outbox.IsScheduled)
            return;
        connection.Outbox.IsScheduled = true;
        _woken.Add(connection);
    }
}
