using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Requests;
using Coordination.Ensemble.Sessions;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Sessions;
using Coordination.Tree.Snapshots;

namespace Coordination.Ensemble;

/// <summary>What a replica uses of its ensemble, in addition to handing it commands.</summary>
public sealed partial class CoordinationEnsemble
{
    internal const string ReadOnlyMode = "read-only";

    /// <summary>What ZooKeeper calls the server's state; null while no client is served.</summary>
    internal string? Mode => IsDisposed ? null : Look(state => state switch
    {
        { Failure: not null } => null,
        { ServesReaders: true } => ReadOnlyMode,
        { IsSuspended: true } or { IsProven: false } => null,
        { IsOneOfSeveral: false } => "standalone",
        { Leads: true } => IsOnlyMember() ? "standalone" : "leader",
        _ => "follower",
    });

    /// <summary>Whether clients are served, and not only those that read.</summary>
    internal bool TakesWrites => Mode is not (null or ReadOnlyMode);

    /// <summary>Whether only clients that accept old data are served.</summary>
    internal bool IsReadOnly => Mode == ReadOnlyMode;

    /// <summary>Whether no client is served, or only those that read.</summary>
    internal bool IsSuspended => _state.IsSuspended;

    /// <inheritdoc cref="ServingState.IsProven" />
    internal bool IsProven => _state.IsProven;

    /// <inheritdoc cref="HeldRequests" />
    internal HeldRequests Held => _state.Held;

    /// <inheritdoc cref="ICommandLog.BarsMoves" />
    internal bool BarsMoves => _state.Log.BarsMoves;

    /// <summary>Whether the cluster has no other member at present. It must wait for no lock.</summary>
    internal Func<bool> IsOnlyMember { get; set; } = static () => false;

    /// <summary>The data of <c>/zookeeper/config</c>.</summary>
    internal ReadOnlyMemory<byte> Config => Look(static state => Reconfiguration.Read(state).Data);

    /// <summary>The replica's metrics, by their names in <c>mntr</c>.</summary>
    internal Func<IEnumerable<KeyValuePair<string, long>>> ReplicaFigures { get; set; } = static () => [];

    /// <summary>The members as <c>/zookeeper/config</c> names them, whether or not clients may change them.</summary>
    internal Func<ReadOnlyMemory<byte>> Members { get; set; } = static () => default;

    /// <summary>Where the replica keeps the tree; null for an ensemble that is not durable.</summary>
    internal StoragePlaces? Places { get; set; }

    /// <summary>
    /// Disconnects all clients, and accepts none until <see cref="TryResume"/>: the replica has no leader, or has to
    /// catch up. Commands are still applied. Sessions stand; their clients find another replica.
    /// </summary>
    internal void Suspend() => Change(static state => state.Suspend());

    /// <summary>Ends the start of a replica. A slow start does not count as time without a quorum.</summary>
    internal void BeginSeekingQuorum(TimeSpan election) => Change(state => state.BeginSeekingQuorum(election));

    /// <summary>Like <see cref="Suspend"/>. Returns false if the exclusion is not free in time.</summary>
    internal bool TrySuspend(TimeSpan longestWait) => TryChange(longestWait, static state => state.Suspend());

    /// <summary>See <see cref="ServingState.ServesUntil"/>.</summary>
    internal void ServeUntil(long timestamp) => Volatile.Write(ref _state.ServesUntil, timestamp);

    /// <summary>See <see cref="ServedSessions.HeardElsewhere"/>.</summary>
    internal void ExpectHeardElsewhere(TimeSpan patience) =>
        Change(state => state.Sessions.HeardElsewhere = patience);

    /// <summary>See <see cref="ServingState.Founded"/>.</summary>
    internal void NoteFounding(Zxid founded) => Change(state => state.Founded = founded);

    /// <inheritdoc cref="ServedSessions.AnnounceMove" />
    internal void AnnounceMove(in AttachSessionRequest attach, Zxid zxid) => _state.Sessions.AnnounceMove(attach, zxid);

    /// <summary>Serves clients, if it may and does not yet. The outage counts against no session.</summary>
    /// <returns>Whether it began.</returns>
    internal bool TryResume()
    {
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            if (!_state.IsSuspended || !_state.IsProven)
                return false;
            _state.Connections.CloseAll(CloseReason.Disconnected); // Clients that could only read may write now.
            _state.IsSuspended = false;
            if (!_state.IsOneOfSeveral)
                _state.Sessions.Adopt();
            _state.Sessions.Continue();
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
        Log.Started(_logger, Name, LastZxid.Value, ZnodeCount);
        return true;
    }

    /// <summary>Stops serving for good: see <see cref="Failure"/>.</summary>
    internal void Fail(Exception failure)
    {
        Change(state => state.Fail(failure));
        _cleanup.TellFailure();
    }

    /// <summary>Ends an ensemble that has never served. Otherwise its timers would keep its tree.</summary>
    internal void Abandon()
    {
        _ = _cleanup.DisposeAsync().AsTask();
        Telemetry.Remove(this);
    }

    /// <summary>Continues with another tree. Only while it is suspended, or if no client has seen more.</summary>
    /// <param name="tree">The tree.</param>
    /// <param name="disconnected">Called when all clients are gone, before any further command is made.</param>
    internal void Install(ZnodeTree tree, Action? disconnected = null) => Change(state =>
    {
        state.Connections.CloseAll(CloseReason.Disconnected);
        disconnected?.Invoke();
        state.Install(tree);
    });

    /// <summary>Says whether this replica leads: only the leader looks for znodes to delete.</summary>
    internal void Lead(bool leads) => Change(state => (state.IsOneOfSeveral, state.Leads) = (true, leads));

    /// <summary>
    /// Proposes the end of other replicas' sessions whose time-out has passed since their replica went silent.
    /// </summary>
    /// <param name="silenceOf">For how long a replica has been silent.</param>
    /// <param name="proposed">The sessions with an end that waits in the log. The call updates the set.</param>
    /// <returns>The sessions that this call has asked to end.</returns>
    internal List<SessionRecord> ExpireSessionsOf(
        Func<byte, TimeSpan> silenceOf, HashSet<(SessionId, int Attach)> proposed)
    {
        List<SessionRecord> ending = [];
        Change(state =>
        {
            if (state.IsOneOfSeveral && !state.IsProven)
                return; // Another replica may lead by now, and this command could still reach it.
            SessionRecord[] over =
            [
                .. state.Tree.Sessions.Where(session => session.Replica != state.Options.Replica
                    && silenceOf(session.Replica).TotalMilliseconds > session.TimeoutMs),
            ];
            proposed.IntersectWith(over.Select(static session => (session.Id, session.Attach)));
            ending.AddRange(over.Where(session => !proposed.Contains((session.Id, session.Attach))
                && state.TryPropose(ServingState.CommandOf(new ExpireSessionRequest(session.Id, session.Attach)))));
        });
        proposed.UnionWith(ending.Select(static session => (session.Id, session.Attach)));
        return ending;
    }

    /// <summary>The sessions that were last opened or resumed on a replica.</summary>
    internal SessionRecord[] SessionsOf(byte replica) =>
        Look(state => state.Tree.Sessions.Where(session => session.Replica == replica).ToArray());

    /// <summary>Proposes that sessions move to this replica, without a client.</summary>
    /// <returns>How many proposals the log has taken.</returns>
    internal int MoveHere(IEnumerable<SessionRecord> sessions)
    {
        int taken = 0;
        Change(state => taken = sessions.Count(session => state.TryPropose(
            ServingState.CommandOf(new AttachSessionRequest(session.Id, session.Password, state.Options.Replica)))));
        return taken;
    }

    /// <inheritdoc cref="Tree.Znodes.CapturedRecords.OutlivedBytes" />
    internal long OutlivedBytes => Look(static state => state.Tree.Captured.OutlivedBytes);

    /// <summary>The tree as it stands between two commands.</summary>
    internal TreeImage Capture() => Look(static state => state.Tree.Capture());

    /// <summary>Changes the tree's setting for quotas, unless it has that value already.</summary>
    internal void EnforceQuota(bool enforce) => Change(state =>
    {
        if (state.Tree.Settings.EnforceQuota != enforce)
            state.TryPropose(ServingState.CommandOf(new EnforceQuotaRequest(enforce)));
    });

    /// <summary>See <see cref="ServingState.Reconfigure"/>.</summary>
    internal void ReconfigureBy(
        Func<ReconfigRequest, TimeSpan, ValueTask<(ErrorCode Code, string? Reason)>> change) =>
        Change(state => state.Reconfigure = change);

    /// <summary>Writes the members to <c>/zookeeper/config</c>, unless they are there.</summary>
    internal void Publish(ReadOnlyMemory<byte> members) => Change(state => Reconfiguration.Publish(state, members));

    private void Change(Action<ServingState> change) => TryChange(Timeout.InfiniteTimeSpan, change);

    private bool TryChange(TimeSpan longestWait, Action<ServingState> change)
    {
        if (!_state.Gate.TryEnter(longestWait))
            return false;
        EnsembleConnection? woken;
        try
        {
            change(_state);
            woken = _state.TakeWoken();
        }
        finally
        {
            _state.Gate.Exit();
        }

        _state.Wake(woken);
        return true;
    }
}
