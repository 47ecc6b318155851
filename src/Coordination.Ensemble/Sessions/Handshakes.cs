using Coordination.Ensemble.Connections;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;
using Coordination.Tree.Sessions;

namespace Coordination.Ensemble.Sessions;

/// <summary>Decides on the requests of connections for a session. Guarded by the ensemble's exclusion.</summary>
internal sealed class Handshakes(ServingState state)
{
    /// <summary>The high byte of a session's id says which replica gave it.</summary>
    private const int ReplicaAt = 56;

    // No replica has this number, so these sessions are in no tree.
    private const long OfReaders = SessionTable.ReservedReplica;

    private long _readers;
    private Zxid _unreached; // A client had seen it, although the whole ensemble had not.

    /// <summary>A password that nobody can guess. Called outside of the gate.</summary>
    public SessionPassword DrawPassword()
    {
        Span<byte> bytes = stackalloc byte[SessionPassword.Length];
        state.Options.DrawRandom(bytes);
        return new SessionPassword(bytes);
    }

    /// <summary>Opens a session for a connection, or resumes one.</summary>
    public void Open(EnsembleConnection connection, in ConnectRequest request, SessionPassword fresh)
    {
        // A server that is behind its client would show it the past (SURFACE.md §1.6). If the log orders later, the
        // server has caught up when the session is resumed: see EnsembleConnection.OnOpened.
        connection.HasSeen = request.LastZxidSeen;
        bool isBehind = state.OrdersAtOnce
            ? request.LastZxidSeen > state.Tree.LastZxid
            : request.LastZxidSeen >= _unreached && _unreached > state.Tree.LastZxid;
        bool isNew = request.Session == SessionId.None;
        int mostSessions = state.Options.Limits.Sessions;
        bool isTooMany = isNew && state.Tree.SessionCount >= mostSessions;
        if (isTooMany)
            state.Refusals.AddSession(mostSessions);
        if (isTooMany || isBehind)
        {
            Refuse(connection);
            return;
        }

        if (!state.OrdersAtOnce)
            state.Sessions.HearReturning(request);
        if (!state.OrdersAtOnce && (isNew ? state.Log.IsBusy : !state.Log.HasReserve))
        {
            connection.Close(CloseReason.Unreachable); // Another server may have room.
            return;
        }

        byte replica = state.Options.Replica;
        bool remembers = connection.RemembersAnswers && !PlantedBugs.IsOn(PlantedBugs.RetryIsDoneAgain);
        IRequest body = isNew
            ? new CreateSessionRequest(fresh, Granted(request.TimeoutMs), replica, remembers)
            : new AttachSessionRequest(request.Session, request.Password, replica);
        Command command = ServingState.CommandOf(body);
        if (TryCommit(command, connection, out Answer<Response> answer))
            state.Sessions.OnApplied(command, answer, connection);
    }

    /// <summary>
    /// Opens a session that can only read, for a connection that accepts it: there is no quorum that could open
    /// another. A client keeps the session that it has, if this replica knows it. It stands until the other replicas
    /// end it.
    /// </summary>
    public void OpenReadOnly(EnsembleConnection connection, in ConnectRequest request, SessionPassword fresh)
    {
        SessionRecord? known = null;
        bool isUnknown = request.Session != SessionId.None
            && (!state.Tree.TryGetSession(request.Session, out known) || known.Password != request.Password);
        if (isUnknown && request.Session.Value >>> ReplicaAt == OfReaders)
        {
            connection.OnSessionGone(); // Only the replica that opened it knew it.
            return;
        }

        if (isUnknown || !request.AcceptsReadOnly || !state.ServesReaders
            || request.LastZxidSeen > state.Tree.LastZxid || WouldTrustItsLocks(connection, request.Session))
        {
            connection.Close(CloseReason.Unreachable); // Another server may have a quorum, or know more.
            return;
        }

        SessionId id = known?.Id ?? new SessionId((OfReaders << ReplicaAt) | ++_readers);
        int timeoutMs = known?.TimeoutMs ?? Granted(request.TimeoutMs);
        var session = new ServedSession(id, timeoutMs) { IsReadOnly = true };
        state.Sessions.AddReader(session);
        connection.OnOpened(session, known?.Password ?? fresh, remembersAnswers: false);
    }

    /// <summary>
    /// Refuses a client that comes from another ensemble, or has seen changes that this one has lost. Until the tree
    /// reaches that zxid, such attempts are refused before the log. Each would renew the session, and keep its locks.
    /// </summary>
    public void RefuseAhead(EnsembleConnection connection)
    {
        _unreached = connection.HasSeen;
        Refuse(connection);
    }

    // A third-party client takes any connection for a proof of its session, while the other replicas end that session.
    // ZooKeeper refuses such clients too (ReadOnlyZooKeeperServer.validateSession).
    private bool WouldTrustItsLocks(EnsembleConnection connection, SessionId session) =>
        !connection.RemembersAnswers && state.Tree.HasEphemerals(session);

    private void Refuse(EnsembleConnection connection)
    {
        state.Counters.RefusedConnections++;
        connection.Close(CloseReason.Refused);
    }

    private int Granted(int askedMs)
    {
        TimeSpan shortest = state.Options.MinSessionTimeout;
        TimeSpan longest = state.Options.MaxSessionTimeout;
        return Math.Clamp(askedMs, (int)shortest.TotalMilliseconds, (int)longest.TotalMilliseconds);
    }

    private bool TryCommit(in Command command, EnsembleConnection connection, out Answer<Response> answer)
    {
        try
        {
            return state.TryCommit(command, connection, out answer);
        }
        catch (OutOfMemoryException)
        {
            connection.Requests.OnFullHeap();
            answer = default;
            return false;
        }
    }
}
