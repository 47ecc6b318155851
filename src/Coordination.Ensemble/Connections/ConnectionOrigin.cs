namespace Coordination.Ensemble;

/// <summary>The origin of a connection: its address, and the identities that its transport has proven.</summary>
public sealed record ConnectionOrigin
{
    /// <summary>An origin inside this process: no address, no proven identity.</summary>
    public static ConnectionOrigin InProcess { get; } = new();

    /// <summary>
    /// The peer's address as an IPv6 address, IPv4 mapped into it; null inside this process. It is what <c>ip</c>
    /// ACLs are matched with.
    /// </summary>
    public UInt128? Address { get; init; }

    /// <summary>
    /// Identities that the transport has authenticated, such as <c>x509</c> with the subject of a client certificate,
    /// or <c>sasl</c>.
    /// </summary>
    public IReadOnlyList<AuthId> Proven { get; init; } = [];

    /// <summary>
    /// Whether the client is one of this library. Then the ensemble keeps the answers to its writes until it
    /// acknowledges them, so the client may send a write again. After a reconnect its persistent watches get the events
    /// that they missed.
    /// </summary>
    public bool RemembersAnswers { get; init; } = true;

    /// <summary>Whether the replica itself connects. The limit of connections does not refuse it.</summary>
    internal bool IsOwn { get; init; }
}
