using System.Collections.Concurrent;
using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// The sessions that fault transports have carried and not seen ending. Each belongs to the transport that carried it
/// last, as a session may move to another process. A simulation has one of these for all its transports.
/// </summary>
internal sealed class OpenSessions
{
    private readonly Lock _lock = new();
    private readonly List<Session> _sessions = [];

    /// <summary>A connection has been granted a session.</summary>
    public Session Add(FaultTransport owner, SessionTicket ticket)
    {
        var session = new Session(owner, ticket);
        lock (_lock)
        {
            Remove(ticket);
            _sessions.Add(session);
        }

        return session;
    }

    /// <summary>A session has ended. It takes the ticket, as a wrong password gets the same answer.</summary>
    public void Remove(SessionTicket ticket)
    {
        lock (_lock)
            _sessions.RemoveAll(session => session.Ticket == ticket);
    }

    public Session[] Of(FaultTransport owner)
    {
        lock (_lock)
            return [.. _sessions.Where(session => session.Owner == owner)];
    }

    /// <summary>A session, as its last connection has shown it.</summary>
    internal sealed record Session(FaultTransport Owner, SessionTicket Ticket)
    {
        /// <summary>The identities that the client has sent on that connection.</summary>
        public ConcurrentQueue<AuthRequest> Credentials { get; } = new();
    }
}
