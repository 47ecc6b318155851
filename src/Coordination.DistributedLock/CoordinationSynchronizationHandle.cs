using Coordination.Recipes.Locks;
using Coordination.Work;
using Medallion.Threading;

namespace Coordination.DistributedLock;

/// <summary>A lock or a permit that is held until the handle is disposed, or until it is lost.</summary>
/// <remarks>
/// Always dispose it. A forgotten handle is released only when it is garbage-collected together with its
/// <see cref="Lease"/>, which may be much later. It stays held if <see cref="HandleLostToken"/> was read.
/// </remarks>
public sealed class CoordinationSynchronizationHandle : IDistributedSynchronizationHandle
{
    private readonly LockLease _lease;
    private int _isDisposed;

    internal CoordinationSynchronizationHandle(LockLease lease)
    {
        _lease = lease;
        lease.Grant.IsGivenBackIfForgotten = true;
    }

    /// <summary>
    /// The lease of the lock. It has what the interface lacks: the fencing token, and the time until which the lock is
    /// certainly held.
    /// </summary>
    public ILease Lease => _lease;

    /// <summary>
    /// Cancelled when the lock is lost, before another process can get it. The first access sends one read to the
    /// ensemble.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The handle was disposed.</exception>
    public CancellationToken HandleLostToken
    {
        get
        {
            ObjectDisposedException.ThrowIf(Volatile.Read(ref _isDisposed) != 0, this);
            return _lease.Lost;
        }
    }

    /// <summary>As <see cref="DisposeAsync"/>, but blocks until it is done.</summary>
    public void Dispose() => WaitingThread.Wait(DisposeAsync);

    /// <summary>Gives the lock back. When this returns, the next contender can have it. Idempotent.</summary>
    public ValueTask DisposeAsync()
    {
        Volatile.Write(ref _isDisposed, 1);
        return _lease.DisposeAsync();
    }
}
