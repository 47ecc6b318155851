namespace Coordination;

/// <summary>A session of a client. When it ends, its ephemeral znodes are deleted and its leases are lost.</summary>
public interface ICoordinationSession
{
    /// <summary>The id of the session.</summary>
    SessionId Id { get; }

    /// <summary>
    /// The session timeout that the server has granted. The ensemble ends the session if it does not hear from the
    /// client for this time.
    /// </summary>
    TimeSpan Timeout { get; }

    /// <summary>
    /// The time until which the session certainly exists, as a timestamp of the client's <see cref="TimeProvider"/>.
    /// Answers of the ensemble extend it. If the session ends earlier, it is the moment at which the client learns so.
    /// </summary>
    /// <remarks>
    /// It can become earlier in two more cases. The first is a server that grants a shorter <see cref="Timeout"/>. The
    /// second is an Apache ZooKeeper ensemble, when the session gets a lock or another thing that only one client can
    /// hold. Before that, an answer of the connected server is enough to extend the time. After that, only an answer
    /// that a quorum has confirmed extends it.
    /// </remarks>
    long ValidUntil { get; }

    /// <summary>
    /// Whether the session certainly exists at this moment. It compares clocks and waits for no callback.
    /// </summary>
    bool IsValid { get; }

    /// <summary>
    /// Cancelled when the session is lost: at <see cref="ValidUntil"/>, or earlier if the loss is known. A disconnect
    /// alone does not cancel it.
    /// </summary>
    CancellationToken Lost { get; }

    /// <summary>The id and the password of the session, with which another client can take it over.</summary>
    SessionTicket Ticket { get; }
}
