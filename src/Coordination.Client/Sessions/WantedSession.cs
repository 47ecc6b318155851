using Coordination.Internal;

namespace Coordination.Sessions;

/// <summary>
/// The session that a client asks for while none is in force. It comes from another client, or its leases have ended
/// here, or it was granted too late.
/// </summary>
/// <param name="inherited">The ticket of another client; null for none.</param>
internal sealed class WantedSession(SessionTicket? inherited)
{
    // Whether the session in force was taken over from another client, and nothing was answered in it yet. If it is
    // lost now, a new one is asked for. An application compares the ids to learn whether its znodes are still there:
    // an emptied session under the old id would mislead it.
    private bool _isUntried;
    private bool _endsPreparation; // Whether the next answer is the one that has brought the session into force.

    /// <summary>Null if the client wants a new session.</summary>
    public SessionTicket? Ticket { get; private set; } = inherited;

    /// <summary>Whether this client has counted that session as lost.</summary>
    public bool IsLapsed { get; private set; }

    /// <summary>A session was granted too late to be proven, so the client asks for it again.</summary>
    public void AskAgain(SessionTicket ticket) => Ticket = ticket;

    /// <summary>A session comes into force.</summary>
    public void Begun(bool isPrepared) =>
        (_isUntried, _endsPreparation) = (Ticket is not null && !IsLapsed, isPrepared);

    /// <summary>A request of the session in force was answered.</summary>
    public void Heard()
    {
        _isUntried &= _endsPreparation;
        _endsPreparation = false;
    }

    /// <summary>The session in force was lost by the clock. The ensemble may still have it.</summary>
    public void Lapse(SessionTicket ticket)
    {
        if (!_isUntried)
            (Ticket, IsLapsed) = (ticket, !PlantedBugs.IsOn(PlantedBugs.TakesUpGivenUpSession));
    }

    public void Forget() => (Ticket, IsLapsed) = (null, false);
}
