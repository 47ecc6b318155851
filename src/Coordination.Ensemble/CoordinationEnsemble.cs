using System.Runtime.ExceptionServices;
using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Internal;
using Coordination.Ensemble.Requests;
using Coordination.Ensemble.Security;
using Coordination.Ensemble.Sessions;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Security;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Ensemble;

/// <summary>
/// Serves clients from a tree above a log: sessions, the order of requests, reads, watches and limits. Every ensemble
/// of this library is built on it. One exclusion guards the tree, the watches and everything that waits to be sent.
/// </summary>
public sealed partial class CoordinationEnsemble : IAsyncDisposable
{
    /// <summary>
    /// The most commands that are applied or proposed in one exclusion, so that no client waits long for it.
    /// </summary>
    public const int LargestBatch = 256;

    private readonly ServingState _state;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly PeriodicCleanup _cleanup;
    private volatile bool _isDisposed;

    /// <summary>Serves a tree above a log.</summary>
    /// <param name="tree">The tree, which belongs to the ensemble from now on.</param>
    /// <param name="log">The log that orders its commands.</param>
    /// <param name="options">The options. They must not be changed afterwards. Null for the defaults.</param>
    /// <exception cref="OptionsValidationException">An option is out of its range.</exception>
    public CoordinationEnsemble(ZnodeTree tree, ICommandLog log, EnsembleOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(tree);
        ArgumentNullException.ThrowIfNull(log);
        options ??= new EnsembleOptions();
        EnsembleOptionsValidator.ThrowIfInvalid(options);

        Name = options.Name;
        _time = options.TimeProvider;
        _logger = SteadyLogger.Apart<CoordinationEnsemble>(options.LoggerFactory);
        _state = new ServingState(options, tree, log, _logger);
        _state.Sessions.RestoreAll();
        _cleanup = new PeriodicCleanup(_state);
        Telemetry.Add(this);
        if (options.Limits.Undelivered < options.Limits.Outstanding)
            Log.FewUndelivered(_logger, options.Limits.Undelivered, options.Limits.Outstanding);
        if (!options.BeginsSuspended)
            Log.Started(_logger, Name, tree.LastZxid.Value, tree.ZnodeCount);
    }

    /// <summary>The name by which metrics tell it from others.</summary>
    public string Name { get; }

    /// <summary>
    /// The exception with which a command has failed: a bug, or a log that does not keep the order. Half of the command
    /// may have been applied, so the ensemble serves no client since. Dispose it and start another. Null if nothing has
    /// failed.
    /// </summary>
    public Exception? Failure => Look(static state => state.Failure);

    /// <summary>The newest change of the tree.</summary>
    public Zxid LastZxid => Look(static state => state.Tree.LastZxid);

    /// <summary>Sessions that stand.</summary>
    public int SessionCount => Look(static state => state.Tree.SessionCount);

    /// <summary>Connections that are open.</summary>
    public int ConnectionCount => Look(static state => state.Connections.Count);

    /// <summary>Watches that are armed: one per connection, path and kind.</summary>
    public int WatchCount => Look(static state => state.Watches.Count);

    /// <summary>How many connections watch, and how many paths and watches there are.</summary>
    public WatchSummary Watches => Look(static state =>
        new WatchSummary(state.Watches.WatcherCount, state.Watches.PathCount, state.Watches.Count));

    /// <summary>Znodes in the tree, the reserved ones included.</summary>
    public int ZnodeCount => Look(static state => state.Tree.ZnodeCount);

    /// <summary>Ephemeral znodes in the tree.</summary>
    public int EphemeralCount => Look(static state => state.Tree.EphemeralCount);

    /// <summary>The bytes of all paths and data, without the memory that is needed to manage them.</summary>
    public long ContentBytes => Look(static state => state.Tree.ContentBytes);

    /// <summary>The tree's digest. Replicas with equal trees have equal digests.</summary>
    public UInt128 Digest => Look(static state => state.Tree.Digest);

    /// <summary>
    /// Lists all watches, in no particular order. All clients wait until it is done: use it to examine an ensemble that
    /// behaves oddly, not for a dashboard.
    /// </summary>
    public IReadOnlyList<WatchedBy> ListWatches() => Look(static state =>
    {
        var watches = new List<WatchedBy>();
        foreach ((ZPath path, IEnumerable<EnsembleConnection> watchers) in state.Watches.ByPath)
        {
            foreach (EnsembleConnection watcher in watchers)
            {
                SessionId session = watcher.Session!.Id; // Not null: a closed connection watches nothing.
                watches.Add(new WatchedBy(session, path, state.Watches.Armed(watcher, path)));
            }
        }

        return watches;
    });

    /// <summary>
    /// Lists the sessions that are served here with their ephemeral znodes, in no particular order. All clients wait
    /// until it is done, as with <see cref="ListWatches"/>.
    /// </summary>
    public IReadOnlyList<SessionSummary> ListSessions() => Look(static state =>
    {
        var sessions = new List<SessionSummary>();
        foreach ((SessionId session, TimeSpan expiresIn) in state.Sessions.Remaining)
        {
            state.Tree.Read(
                session, Identities.Anonymous, new GetEphemeralsRequest(ZPath.Root), out GetEphemeralsResponse? own);
            sessions.Add(new SessionSummary(session, expiresIn, own?.Ephemerals ?? []));
        }

        return sessions;
    });

    internal EnsembleOptions Options => _state.Options;

    internal bool IsDisposed => _isDisposed;

    /// <summary>Why it serves no client, as a clause; null if it does.</summary>
    internal string? Obstacle => _isDisposed
        ? $"the ensemble '{Name}' of this process was disposed"
        : Look(static state => state switch
        {
            { Failure: { } failure } => $"the ensemble '{state.Options.Name}' of this process has failed "
                + $"('{failure.Message}')",
            { IsSuspended: true } => $"the ensemble '{state.Options.Name}' of this process has no quorum, "
                + "or is catching up",
            _ => null,
        });

    /// <summary>How often sessions are checked, milliseconds.</summary>
    internal int TickMs => _state.Sessions.TickMs;

    internal EnsembleCounters Counters => _state.Counters;

    /// <summary>The newest change of the tree, and its digest there.</summary>
    internal (Zxid Zxid, UInt128 Digest) Position => Look(static state => (state.Tree.LastZxid, state.Tree.Digest));

    /// <summary>Announces that several requests follow on this thread.</summary>
    internal Burst BeginBurst() => new(_state.Gathering, _time);

    /// <summary>Whether a caller may ask for what concerns the whole server: see <see cref="RootAccess"/>.</summary>
    internal ErrorCode Authorize(AuthRequest credentials, ConnectionOrigin origin) =>
        Look(state => RootAccess.Check(state, credentials, origin));

    /// <summary>
    /// Accepts a connection. If a limit is reached, or the ensemble has stopped, its sink is told immediately.
    /// </summary>
    /// <param name="sink">Receives the answers and events.</param>
    /// <param name="origin">Where it comes from.</param>
    public ITransportConnection Accept(IConnectionSink sink, ConnectionOrigin origin)
    {
        ArgumentNullException.ThrowIfNull(sink);
        ArgumentNullException.ThrowIfNull(origin);
        var connection = new EnsembleConnection(_state, sink, origin);
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            if (_isDisposed || (_state.IsSuspended && !_state.ServesReaders) || _state.Failure is not null)
                connection.Close(CloseReason.Unreachable);
            else if (!_state.Connections.TryAdd(connection, origin.IsOwn))
                TurnAway(connection);
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
        return connection;
    }

    /// <summary>For a log that does not order at once: applies what it has committed, in order.</summary>
    /// <exception cref="Exception">
    /// Applying a command has failed: see <see cref="Failure"/>, which is thrown.
    /// </exception>
    /// <exception cref="InvalidOperationException">The ensemble had failed before.</exception>
    public void Apply(ReadOnlySpan<LoggedCommand> committed)
    {
        while (!committed.IsEmpty)
        {
            ReadOnlySpan<LoggedCommand> batch = committed[..Math.Min(LargestBatch, committed.Length)];
            committed = committed[batch.Length..];
            Exception? failure;
            EnsembleConnection? woken;
            lock (_state.Gate)
            {
                failure = _state.Failure is { } before
                    ? new InvalidOperationException($"The ensemble {Name} has failed and applies nothing more.", before)
                    : TryApply(batch);
                woken = _state.TakeWoken();
            }

            _state.WakeTogether(woken);
            if (failure is null)
                continue;
            _cleanup.TellFailure();
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    /// <summary>
    /// For a log that does not order at once: a command or a sync has no place in the order, and will never have one.
    /// The client is told that it did not happen (<see cref="ErrorCode.ThrottledOp"/>). A third-party client may not
    /// know that code, and is disconnected instead.
    /// </summary>
    /// <param name="origin">The object that the log was handed with it; null if nobody waits for it.</param>
    public void Refuse(object? origin) => Settle(origin, static (state, origin) =>
    {
        if (origin is LoggedWrite { EndsSession: false, Connection: { RemembersAnswers: false } writing })
            RequestRouter.SendAway(writing);
        else if (origin is LoggedWrite { EndsSession: false } write)
            write.Connection.Requests.OnDecided(write, new(state.Tree.LastZxid, ErrorCode.ThrottledOp, null));
        else if (origin is LoggedWrite { Connection: { Phase: ConnectionPhase.Open } closing })
            closing.CloseAndEndSoon();
        else if (origin is EnsembleConnection { Phase: ConnectionPhase.Open, RemembersAnswers: false } thirdParty)
            RequestRouter.SendAway(thirdParty);
        else if (origin is EnsembleConnection { Phase: ConnectionPhase.Open } syncing)
            syncing.Requests.OnSynced(ErrorCode.ThrottledOp);
        else if (origin is EnsembleConnection opening)
            opening.Close(CloseReason.Unreachable);
    });

    /// <summary>
    /// For a log that does not order at once: it cannot tell whether a command will ever be committed, or a sync done.
    /// The connection is closed, which tells the client that the outcome of unanswered requests is unknown. A client of
    /// this library reconnects and sends them again, and each is done once.
    /// </summary>
    /// <param name="origin">The object that the log was handed with it; null if nobody waits for it.</param>
    public void Lose(object? origin)
    {
        if (origin is LoggedWrite && PlantedBugs.IsOn(PlantedBugs.LostDidNotHappen))
        {
            Refuse(origin);
            return;
        }

        Settle(origin, static (_, origin) =>
            ((origin as LoggedWrite)?.Connection ?? origin as EnsembleConnection)?.Close(CloseReason.Disconnected));
    }

    /// <summary>
    /// For a log that does not order at once: everything that was committed before a sync is applied.
    /// </summary>
    /// <param name="origin">What <see cref="ICommandLog.TrySync"/> was called with.</param>
    public void CompleteSync(object origin) => Settle(origin, static (state, origin) =>
    {
        if (state.MayServeOrLetGo())
            ((EnsembleConnection)origin!).Requests.OnSynced(); // Not null: as above.
    });

    /// <summary>
    /// Closes every connection, and waits until each has been told, but not longer than <see
    /// cref="EnsembleOptions.ShutdownTimeout"/>. Sessions are left as they are.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        var gone = new Completion<bool>(_state.Scheduler);
        bool isAnyThere;
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            if (_isDisposed)
                return;
            _isDisposed = true;
            isAnyThere = _state.Connections.CloseAll(CloseReason.Disconnected, gone);
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
        await _cleanup.DisposeAsync().ConfigureAwait(false);
        if (!isAnyThere || await IsDecidedInTimeAsync(gone).ConfigureAwait(false))
            Log.Stopped(_logger, Name);
        else
            Log.StoppedLate(_logger, Name, ConnectionCount);
        Telemetry.Remove(this);
    }

    private async ValueTask<bool> IsDecidedInTimeAsync(Completion<bool> gone)
    {
        ITimer patience = _time.CreateOwnTimer(
            static gone => ((Completion<bool>)gone!).TrySetResult(false), // Not null: handed over here.
            gone,
            _state.Options.ShutdownTimeout,
            Timeout.InfiniteTimeSpan);
        await using (patience.ConfigureAwait(false))
        {
            return await gone.Task.ConfigureAwait(false);
        }
    }

    private void TurnAway(EnsembleConnection connection)
    {
        _state.Counters.RefusedConnections++;
        connection.Close(CloseReason.Refused);
    }

    /// <summary>Applies commands up to the first that fails; returns its exception.</summary>
    private Exception? TryApply(ReadOnlySpan<LoggedCommand> batch)
    {
        try
        {
            _state.Sessions.LetMovedGo();
            if (!_state.MayAnswer && HasOrigin(batch))
                _state.MayServeOrLetGo(); // The process may have stood still since the requests came.
            ComingRequests.Tell(_state.Tree, batch);
            foreach (ref readonly LoggedCommand logged in batch)
            {
                Answer<Response> answer = _state.Apply(logged.Command);
                if (logged.Origin is LoggedWrite write)
                    write.OnApplied(logged.Command.Body, answer);
                _state.Sessions.OnApplied(logged.Command, answer, logged.Origin as EnsembleConnection);
            }

            if (!_state.Pings.IsEmpty && HasOrigin(batch))
                _state.Pings.Confirm();
            return null;
        }
        catch (Exception error)
        {
            _state.Fail(error);
            return error;
        }
    }

    private static bool HasOrigin(ReadOnlySpan<LoggedCommand> batch)
    {
        foreach (ref readonly LoggedCommand logged in batch)
        {
            if (logged.Origin is not null)
                return true;
        }

        return false;
    }

    /// <summary>Acts on what the log says about a command or a sync.</summary>
    private void Settle(object? origin, Action<ServingState, object?> act)
    {
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            if (_state.Failure is null)
                act(_state, origin);
            if (origin is Nomination nomination)
                _state.Sessions.NominateAgain(nomination);
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
    }

    private T Look<T>(Func<ServingState, T> figure)
    {
        lock (_state.Gate)
        {
            return figure(_state);
        }
    }
}
