using Coordination.Transports.Raft.Replicas;

namespace Coordination.Transports.Raft;

/// <summary>A member of a cluster.</summary>
/// <param name="Id">The member's number, from 1. It never changes for a directory.</param>
/// <param name="Address">The address for the other members, as <c>host:port</c>.</param>
public sealed record RaftPeer(byte Id, string Address)
{
    /// <summary>
    /// Whether the member is an observer: it has all data and serves clients, but does not vote. An observer makes
    /// reads faster for distant clients without slowing writes down. It cannot replace a voting member that fails.
    /// Default: false.
    /// </summary>
    public bool IsObserver { get; init; }

    /// <summary>
    /// Returns the member that has an address of this machine, so that all machines can have the same configuration.
    /// Use its number as <c>RaftReplicaOptions.Replica</c>. Host names are resolved, which may block. If no
    /// address fits, it compares the host names with this machine's name. Only the part before the first dot counts.
    /// </summary>
    /// <param name="members">All members.</param>
    /// <exception cref="InvalidOperationException">
    /// No member has an address of this machine, or several have. Or this machine has the address of one member and
    /// the name of another. The message names them.
    /// </exception>
    public static RaftPeer FindLocal(IReadOnlyList<RaftPeer> members)
    {
        ArgumentNullException.ThrowIfNull(members);
        return LocalPeer.Find(members);
    }
}
