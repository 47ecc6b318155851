using Coordination.Transports;

namespace Coordination.Sessions;

/// <summary>What a server granted.</summary>
internal readonly record struct SessionGrant(
    SessionTicket Ticket, int TimeoutMs, bool IsReadOnly, bool RemembersAnswers)
{
    /// <summary>
    /// The time-out that the client may rely on, milliseconds. Apache ZooKeeper stores only the first time-out of a
    /// session (<c>SessionTrackerImpl.commitSession</c>), and each new leader goes back to it.
    /// </summary>
    public int SafeTimeoutMs => RemembersAnswers ? TimeoutMs : Math.Min(TimeoutMs, FirstTimeoutMs);

    private int FirstTimeoutMs { get; init; }

    /// <summary>Returns the grant that follows this one, for the same session or another.</summary>
    public SessionGrant Next(in ConnectResponse answer) => new(
        new SessionTicket(answer.Session, answer.Password), answer.TimeoutMs, answer.IsReadOnly,
        answer.RemembersAnswers)
    {
        FirstTimeoutMs = answer.Session == Ticket.Id ? FirstTimeoutMs : answer.TimeoutMs,
    };
}
