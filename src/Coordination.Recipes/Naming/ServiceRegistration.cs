using Coordination.Recipes.KeptEphemerals;
using Coordination.Recipes.Membership;
using Coordination.Recipes.Naming.Layouts;

namespace Coordination.Recipes.Naming;

/// <summary>
/// The registration of an instance. Dispose it to end the registration. After a lost session, or after a deletion of
/// its znode by hand, the instance registers again by itself.
/// </summary>
/// <remarks>
/// <b>Suspended</b>: the instance is registered while its session stands. <b>Lost</b>: <see cref="Lease"/> is null
/// until the instance has registered again. A later instance of the same id takes the place of this one. After a
/// <b>pause</b>, a <b>lost answer</b> or a cancellation it does the same as a <see cref="GroupMembership"/>.
/// </remarks>
public sealed class ServiceRegistration : IAsyncDisposable
{
    private readonly PresentZnode _znode;
    private readonly ServiceInstance _first;
    private readonly ServiceLayout _layout;

    internal ServiceRegistration(PresentZnode znode, ServiceInstance instance, ServiceLayout layout)
    {
        _znode = znode;
        _first = instance;
        _layout = layout;
    }

    /// <summary>The instance after the last update that was not refused.</summary>
    public ServiceInstance Instance => InstanceOf(_znode.Wanted);

    /// <summary>The instance's znode.</summary>
    public ZPath Path => _znode.Path;

    /// <summary>
    /// The lease on the registration in the present session; null while the instance is not registered. Disposing the
    /// lease ends the registration, even if that lease was lost.
    /// </summary>
    public ILease? Lease => _znode.Lease;

    /// <summary>
    /// Cancelled when a later instance of the same id has taken the place. This one does not come back.
    /// </summary>
    public CancellationToken Replaced => _znode.Replaced;

    /// <summary>Changes the instance. The call ends when the ensemble has the change.</summary>
    /// <param name="change">
    /// Makes the new state from the present one. The name and the id must stay. If another change comes first, or an
    /// earlier one is refused, the function is called again. That can happen after a cancellation, and the registration
    /// waits for it. So keep the function short and free of side effects. If it throws, its change is not made.
    /// After a cancellation its exception is logged as warning 7204.
    /// </param>
    /// <param name="cancellationToken">Ends the waiting. A change that was begun is made all the same, sooner or later.
    /// </param>
    /// <exception cref="ArgumentException">The name or the id has changed, or a value is out of range.</exception>
    /// <exception cref="RequestRejectedException">The ensemble refuses the change, for example because the data is too
    /// large. The instance keeps its old state.</exception>
    /// <exception cref="OutcomeUnknownException">The data has broken ten connections. It may be longer than the
    /// <c>jute.maxbuffer</c> of a server. The instance keeps its old state.</exception>
    /// <exception cref="InvalidOperationException">A later instance of the same id has taken the place.</exception>
    /// <exception cref="ObjectDisposedException">The registration or its client was disposed.</exception>
    public ValueTask UpdateAsync(
        Func<ServiceInstance, ServiceInstance> change, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        if (cancellationToken.IsCancellationRequested)
            return ValueTask.FromCanceled(cancellationToken);
        while (true)
        {
            if (_znode.TryChange(Apply) is { } wish)
                return WaitAsync(wish, cancellationToken);
        }

        (byte[], object) Apply(PresenceWishes.Wish seen)
        {
            ServiceInstance present = InstanceOf(seen);
            ServiceInstance next = change(present);
            ArgumentNullException.ThrowIfNull(next, nameof(change));
            next.Validate();
            if (next.Name != present.Name || next.Id != present.Id)
                throw new ArgumentException("The name and id of a registered instance cannot change.", nameof(change));
            return (InstanceCodec.Write(next, _layout), next);
        }
    }

    /// <summary>
    /// Marks the instance as about to stop: from then on it is not chosen any more. Dispose the registration when the
    /// calls that have begun have ended.
    /// </summary>
    public ValueTask DrainAsync(CancellationToken cancellationToken = default) =>
        UpdateAsync(static instance => instance with { IsDraining = true }, cancellationToken);

    /// <summary>Reports the health of the instance.</summary>
    public ValueTask ReportHealthAsync(ServiceHealth health, CancellationToken cancellationToken = default) =>
        UpdateAsync(instance => instance with { Health = health }, cancellationToken);

    /// <summary>
    /// Ends the registration. The call waits for the server no longer than the session stands. Idempotent.
    /// </summary>
    public ValueTask DisposeAsync() => _znode.DisposeAsync();

    private static async ValueTask WaitAsync(PresenceWishes.Wish wish, CancellationToken cancellationToken)
    {
        wish.Done.CancelWith(cancellationToken);
        await wish.Done.Task.ConfigureAwait(false);
    }

    // The first wish is the registration itself.
    private ServiceInstance InstanceOf(PresenceWishes.Wish wish) => wish.Subject as ServiceInstance ?? _first;
}
