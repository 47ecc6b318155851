using Coordination.Recipes.KeptEphemerals;

namespace Coordination.Recipes.Membership;

/// <summary>
/// This process's membership of a group. Dispose it to leave. After a lost session, or after a deletion of its znode by
/// hand, the member joins again by itself.
/// </summary>
/// <remarks>
/// <para><b>Suspended</b>: other processes see the member while its session stands. <b>Lost</b>: <see cref="Lease"/> is
/// null until the member has joined again in the next session. If the ensemble still has the session, other processes
/// do not see the member go. After a <b>pause</b> of the process <see cref="Lease"/> is right at once.</para>
/// <para>Give each member its own id. A later member of the same id takes the place of this one
/// (<see cref="Replaced"/>). If two live members of one id lose their sessions together, the first to come back
/// stays.</para>
/// <para>After a <b>cancelled</b> call or a <b>lost answer</b> the membership looks for its znode, and keeps or removes
/// it.</para>
/// </remarks>
public sealed class GroupMembership : IAsyncDisposable
{
    private readonly PresentZnode _znode;

    internal GroupMembership(PresentZnode znode) => _znode = znode;

    /// <summary>The member's id.</summary>
    public string Id => Path.Name.ToString();

    /// <summary>The member's znode.</summary>
    public ZPath Path => _znode.Path;

    /// <summary>
    /// The lease on the membership in the present session; null while this process is no member. Its fencing token is
    /// the zxid at which the member joined. There is a new lease after the member has joined again. Disposing the lease
    /// leaves the group, even if that lease was lost.
    /// </summary>
    public ILease? Lease => _znode.Lease;

    /// <summary>
    /// Cancelled when a later member of the same id has taken the place. This member does not come back.
    /// </summary>
    public CancellationToken Replaced => _znode.Replaced;

    /// <summary>
    /// Changes the payload. The call ends when the ensemble has the new payload, so it waits for a connection. The
    /// member keeps the payload when it joins again.
    /// </summary>
    /// <exception cref="RequestRejectedException">The ensemble refuses the payload, for example because it is too
    /// large. The member keeps the old one.</exception>
    /// <exception cref="OutcomeUnknownException">The payload has broken ten connections. It may be longer than the
    /// <c>jute.maxbuffer</c> of a server. The member keeps the old one.</exception>
    /// <exception cref="InvalidOperationException">A later member of the same id has taken the place.</exception>
    /// <exception cref="ObjectDisposedException">The membership or its client was disposed.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled. The payload is changed all the same,
    /// sooner or later.</exception>
    public ValueTask UpdateAsync(ReadOnlyMemory<byte> payload, CancellationToken cancellationToken = default) =>
        _znode.SetAsync(payload, subject: null, cancellationToken);

    /// <summary>
    /// Leaves the group. The call waits for the server no longer than the session stands. Idempotent.
    /// </summary>
    public ValueTask DisposeAsync() => _znode.DisposeAsync();
}
