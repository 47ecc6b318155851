using Coordination.Internal;
using Coordination.Recipes.Leases;

namespace Coordination.Recipes.Locks;

/// <summary>A held lock, or a held permit of a semaphore, until it is disposed or lost.</summary>
/// <remarks>
/// <para><b>Suspended</b> (disconnected, within the session's time-out): the lock is still held, and proven until
/// <see cref="ValidUntil"/>. A reconnect in time extends that. <b>Lost</b>: the session is gone, or a person has
/// deleted the znode. If the session is gone, <see cref="Lost"/> is cancelled before another contender can be granted
/// the lock. After a <b>pause</b> of the process <see cref="IsHeld"/> tells at once, before any callback.</para>
/// <para>From a few milliseconds after the grant the lease follows its znode. If a person deletes the znode,
/// <see cref="IsHeld"/> is false as soon as the client hears of it.</para>
/// <para>Dispose the lease. If it is garbage-collected before that, the lock stays held until the session ends, and the
/// log says so.</para>
/// </remarks>
public sealed class LockLease : ILease, IGuardingLease
{
    private readonly GrantedPlace _grant;
    private readonly LeaseGuard? _guard;
    private int _isDisposed;

    internal LockLease(GrantedPlace grant)
    {
        _grant = grant;
        _guard = LeaseGuard.For(grant, grant.Clock);
    }

    /// <summary>The holder's znode. <see cref="RecipeExtensions.Guarded"/> checks it.</summary>
    public ZPath Path => _grant.Contender.Path;

    /// <summary>The zxid that created <see cref="Path"/>. It grows from grant to grant, in the order of entry.
    /// </summary>
    public long FencingToken => _grant.Contender.Stat.Czxid.Value;

    /// <inheritdoc />
    public long ValidUntil => IsDisposed ? Timestamps.LongAgo : _grant.ValidUntil;

    /// <inheritdoc />
    public bool IsHeld => !IsDisposed && _grant.IsHeld;

    /// <inheritdoc />
    public CancellationToken Lost => _grant.Lost;

    /// <summary>
    /// Cancelled when another client asks for the lock by <see cref="DistributedMutex.RequestRevocationAsync"/>, or by
    /// Curator's <c>Revoker</c>. This is only a request: the lock is held until it is disposed.
    /// </summary>
    public CancellationToken RevocationRequested => _grant.RevocationRequested;

    internal GrantedPlace Grant => _grant;

    private bool IsDisposed => Volatile.Read(ref _isDisposed) != 0;

    /// <summary>
    /// Gives the lock back. It is no longer held from the call on, and the next contender can have it when this
    /// returns. This waits for the server no longer than the session stands. Idempotent.
    /// </summary>
    /// <exception cref="RequestRejectedException">The server refuses to delete the znode
    /// (<see cref="ErrorCode.NoAuth"/>).</exception>
    public ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
            return default;
        _guard?.Stop();
        return _grant.ReleaseAsync();
    }

    void IGuardingLease.AddGuards(ICoordinationTransaction transaction) => _grant.AddGuards(transaction);
}
