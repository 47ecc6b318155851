using Coordination.Recipes.KeptEphemerals;

namespace Coordination.Recipes.Pooling;

/// <summary>
/// A host that this process offers to a pool. Dispose it to take the host out of the pool. After a lost session the
/// host comes back by itself, without slices.
/// </summary>
/// <remarks>
/// <para><b>Suspended</b>: the host and its slices stay while the session stands. <b>Lost</b>: the slices on the host
/// end, and their holders are told. A slice belongs to the host that was there when it was granted, not to a later one
/// of the same name.</para>
/// <para>A process that restarts keeps the slices of its host if it continues its session. For that store
/// <see cref="ICoordinationSession.Ticket"/>, and set <see cref="CoordinationClientOptions.Resume"/>.</para>
/// </remarks>
public sealed class PoolHost : IAsyncDisposable
{
    private readonly PresentZnode _znode;
    private readonly HostOffer _first;

    internal PoolHost(PresentZnode znode, HostOffer offer)
    {
        _znode = znode;
        _first = offer;
    }

    /// <summary>What the host offers, after the last update that was not refused.</summary>
    public HostOffer Offer => _znode.Wanted.Subject as HostOffer ?? _first;

    /// <summary>
    /// The lease on the host's place in the pool; null while the host is not there. Its fencing token is the zxid at
    /// which the host came. Disposing the lease takes the host out of the pool, even if that lease was lost.
    /// </summary>
    public ILease? Lease => _znode.Lease;

    /// <summary>Cancelled when another process offers a host of the same name. This one does not come back.</summary>
    public CancellationToken Replaced => _znode.Replaced;

    /// <summary>
    /// Changes what the host offers. If its slices have more than the new capacity, some of them end in the same step:
    /// those of the least priority first, and among equals the newest. If more than 2,000 have to end, this takes
    /// several steps.
    /// </summary>
    /// <param name="offer">The new offer. The name must stay.</param>
    /// <param name="cancellationToken">Ends the waiting. The change is made all the same, sooner or later.</param>
    /// <exception cref="ArgumentException">The name has changed, or a value is out of range.</exception>
    /// <exception cref="RequestRejectedException">The ensemble refuses the change. Earlier steps stay.</exception>
    /// <exception cref="InvalidOperationException">Another process offers a host of the same name.</exception>
    public async ValueTask UpdateAsync(HostOffer offer, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(offer);
        offer.Validate();
        if (offer.Name != Offer.Name)
            throw new ArgumentException("The name of a host cannot change.", nameof(offer));
        await _znode.SetAsync(offer.ToData(), offer, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Takes the host out of the pool. Its slices end. Idempotent.</summary>
    public ValueTask DisposeAsync() => _znode.DisposeAsync();
}
