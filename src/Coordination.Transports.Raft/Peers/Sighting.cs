namespace Coordination.Transports.Raft.Peers;

/// <summary>What an authenticated connection from another replica has shown.</summary>
/// <param name="Address">The address at which the replica can be dialled.</param>
/// <param name="Certificate">The bytes of its certificate; null without TLS.</param>
internal sealed record Sighting(string Address, byte[]? Certificate);
