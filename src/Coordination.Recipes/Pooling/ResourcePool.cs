using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.KeptEphemerals;
using Coordination.Recipes.Pooling.Claiming;
using Coordination.Recipes.Pooling.History;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Pooling;

/// <summary>
/// Shares the processor time, memory, disk and network of many hosts among tenants. A tenant claims slices, which are
/// parts of a host. No host gives away more than it offers, and no tenant gets more than its quota, whatever fails.
/// </summary>
/// <remarks>
/// <para>A claim is one transaction. If many processes claim at the same time, they elect one of them as the allocator.
/// It answers the claims of all by a few large transactions. Any thread may call.</para>
/// <para>Dispose the pool to give back all slices that this object has claimed. Slices with
/// <see cref="SliceRequest.KeepFor"/> stay for their time.</para>
/// </remarks>
public sealed class ResourcePool : IAsyncDisposable
{
    private const string WhyClaimsWait = "no host that fits has enough room, or the tenant has its whole quota, or "
        + "the allocator lacks a right and logs which one";

    private readonly ICoordinationClient _client;
    private readonly ILoggerFactory? _logs;
    private readonly ILogger _logger;
    private readonly PoolPaths _paths;
    private readonly OwnSlices _own;
    private readonly PoolDesk _desk;
    private readonly AllocatorCandidate _candidate;
    private readonly PoolClaims _claims;
    private readonly ClaimRoute _route;

    internal ResourcePool(ICoordinationClient client, ZPath path, PoolOptions options)
    {
        _client = client;
        _logs = options.LoggerFactory;
        _logger = LoopLogger.Of<ResourcePool>(client, options.LoggerFactory);
        _paths = new PoolPaths(path);
        _own = new OwnSlices(client, _paths, _logger);
        _desk = new PoolDesk(client, _paths, _own.Abandon, _logger);
        _candidate = new AllocatorCandidate(client, _paths, _desk, _own, options.LoggerFactory);
        _route = new ClaimRoute(client.TimeProvider, options.UsesAllocator);
        _claims = new PoolClaims(client, _paths, _own, _desk, _candidate, _route);
    }

    /// <summary>The znode of the pool.</summary>
    public ZPath Path => _paths.Root;

    /// <summary>Offers a host to the pool. The call ends when the ensemble has the host.</summary>
    /// <param name="offer">The host and its capacity. An earlier host of the same name is replaced.</param>
    /// <param name="cancellationToken">Gives up the offer. Nothing is left behind.</param>
    /// <exception cref="ArgumentException">A value is out of range.</exception>
    /// <exception cref="RequestRejectedException">The client has no right to offer hosts.</exception>
    public async ValueTask<PoolHost> OfferAsync(HostOffer offer, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(offer);
        offer.Validate();
        var terms = new PresenceTerms
        {
            Resumes = true,
            AccompanyChange = new CapacityChange(_client, _desk, _paths, offer.Name).AccompanyAsync,
        };
        PresentZnode znode = await PresentZnode.StartAsync(
            _client, _paths.Offer(offer.Name), offer.ToData(), terms, _logger, cancellationToken).ConfigureAwait(false);
        return new PoolHost(znode, offer);
    }

    /// <summary>
    /// Takes a host out of service: it gets no more slices, and the holders of its slices are asked to leave
    /// (<see cref="Slice.LeaveRequested"/>). The call ends when the host has no slice any more.
    /// </summary>
    /// <param name="host">The name of the host. It need not be there.</param>
    /// <param name="cancellationToken">Ends the waiting. The host stays out of service.</param>
    /// <exception cref="ArgumentException">The name is no valid name of a host.</exception>
    /// <exception cref="OutcomeUnknownException">
    /// A step was refused, but the change may have happened. Or the client may not read the host, or the znode
    /// below which another process has its slices.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The pool or its client was disposed.</exception>
    public async ValueTask DrainAsync(string host, CancellationToken cancellationToken = default)
    {
        PoolPaths.Checked(host, nameof(host));
        await PoolSettings.CloseAsync(_client, _paths, host, cancellationToken).ConfigureAwait(false);
        var left = new LeftSlices(host);
        using IDisposable waiting = ReportWait(
            $"the slices on '{host}' to end", () => left.Count == 0 ? null : $"{left.Count} are left");
        try
        {
            await WaitUntilEmptyAsync(left, cancellationToken).ConfigureAwait(false);

            // A view leaves out what the client may not read.
            await PoolReads.AllAsync(_client, [_paths.Offer(host)], cancellationToken).ConfigureAwait(false);
            await new SliceOwners(_client, _paths.Slices).CheckAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (RequestRejectedException late)
        {
            throw LateRefusal.Of(late);
        }
    }

    /// <summary>Puts a host back into service after <see cref="DrainAsync"/>.</summary>
    /// <exception cref="ArgumentException">The name is no valid name of a host.</exception>
    /// <exception cref="OutcomeUnknownException">A step was refused, but the change may have happened.</exception>
    public ValueTask ReopenAsync(string host, CancellationToken cancellationToken = default)
    {
        PoolPaths.Checked(host, nameof(host));
        return PoolSettings.ReopenAsync(_client, _paths, host, cancellationToken);
    }

    /// <summary>
    /// Adds a tenant, or changes its quota and its weight. If the tenant has more than the new quota, its slices stay,
    /// and it gets no more until enough of them have ended.
    /// </summary>
    /// <exception cref="ArgumentException">A value is out of range.</exception>
    /// <exception cref="RequestRejectedException">The client has no right to change tenants.</exception>
    /// <exception cref="OutcomeUnknownException">A step was refused, but the change may have happened.</exception>
    public ValueTask SetTenantAsync(PoolTenant tenant, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(tenant);
        tenant.Validate();
        return PoolSettings.SetAsync(_client, _paths, tenant, cancellationToken);
    }

    /// <summary>
    /// Removes a tenant. It gets no more slices. Those that it has stay, and count against no quota.
    /// </summary>
    /// <exception cref="ArgumentException">The name is no valid name of a tenant.</exception>
    /// <exception cref="OutcomeUnknownException">A step was refused, but the change may have happened.</exception>
    public ValueTask RemoveTenantAsync(string tenant, CancellationToken cancellationToken = default)
    {
        PoolPaths.Checked(tenant, nameof(tenant));
        return PoolSettings.RemoveAsync(_client, _paths, tenant, cancellationToken);
    }

    /// <summary>
    /// Claims a slice, and waits until there is room. Of the claims that wait, the one with the greatest priority comes
    /// first. Among equals, the tenant comes first that has the smallest share of the pool for its weight.
    /// </summary>
    /// <param name="request">The slice that is needed.</param>
    /// <param name="cancellationToken">Gives the claim up. Nothing is left behind.</param>
    /// <exception cref="ArgumentException">A value is out of range.</exception>
    /// <exception cref="InvalidOperationException">There is no such tenant.</exception>
    /// <exception cref="RequestRejectedException">
    /// The client has no right to use the pool, or the allocator has no right to write the tenant.
    /// </exception>
    public async ValueTask<Slice> ClaimAsync(SliceRequest request, CancellationToken cancellationToken = default)
    {
        ClaimResult result = await ClaimAsync(request, waits: true, cancellationToken).ConfigureAwait(false);
        return result.Slice
            ?? throw new InvalidOperationException($"The pool '{Path}' has no tenant '{request.Tenant}'.");
    }

    /// <summary>Claims a slice without waiting for room.</summary>
    /// <param name="request">The slice that is needed.</param>
    /// <param name="cancellationToken">Gives the claim up. Nothing is left behind.</param>
    /// <exception cref="ArgumentException">A value is out of range.</exception>
    /// <exception cref="RequestRejectedException">The client has no right to use the pool.</exception>
    public ValueTask<ClaimResult> TryClaimAsync(SliceRequest request, CancellationToken cancellationToken = default) =>
        ClaimAsync(request, waits: false, cancellationToken);

    /// <summary>
    /// Takes over a slice that another process has claimed with <see cref="SliceRequest.KeepFor"/>. If that process
    /// still runs, it loses the slice.
    /// </summary>
    /// <returns>The slice; null if there is none, it is not kept, or its host has left the pool.</returns>
    /// <exception cref="ArgumentException">The text is no id of a slice.</exception>
    /// <exception cref="OutcomeUnknownException">A step was refused, but the change may have happened.</exception>
    public async ValueTask<Slice?> TakeOverAsync(string sliceId, CancellationToken cancellationToken = default)
    {
        OwnSlice? own = await _claims.TakeOverAsync(_paths.SliceOf(sliceId), cancellationToken).ConfigureAwait(false);
        return own?.Granted is { } granted ? new Slice(this, own, granted, retries: 0) : null;
    }

    /// <summary>Returns the hosts, tenants and slices of the pool as they are at this moment.</summary>
    /// <remarks>The view may be old while the client is <see cref="ConnectionState.ConnectedReadOnly"/>.</remarks>
    public async ValueTask<PoolView> GetViewAsync(CancellationToken cancellationToken = default) =>
        new(_paths, await ReadAsync(PoolView.MixAfter, cancellationToken).ConfigureAwait(false));

    /// <summary>
    /// Yields the pool as it is, then a new view after every change. <see cref="PoolView.ChangesSince"/> returns the
    /// difference between two views. A slow reader gets only the newest view. The stream ends with the client.
    /// </summary>
    /// <exception cref="RequestRejectedException">The client has no right to read the pool.</exception>
    /// <exception cref="ObjectDisposedException">The client's replica in this process has failed.</exception>
    public async IAsyncEnumerable<PoolView> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        ZnodeCache cache = await CacheAsync(PoolView.MixAfter, cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
        {
            await foreach (CacheSnapshot snapshot in cache.WatchAsync(cancellationToken).ConfigureAwait(false))
                yield return new PoolView(_paths, snapshot);
        }
    }

    /// <summary>
    /// Yields the pool as it is, then a view after each transaction, in order. Use it to check or to record what a pool
    /// does. <see cref="WatchAsync"/> costs less.
    /// </summary>
    /// <remarks>
    /// Each slice is read after it was granted. If it has ended by then, no view shows it. One view can show several
    /// transactions: if something changes again before it is read, or if events were missed. Apache ZooKeeper before
    /// 3.9 does not report single transactions. There the views are those of <see cref="WatchAsync"/>. Otherwise no
    /// view is mixed, so the first one may have to wait: see <see cref="PoolView.IsMixed"/>.
    /// </remarks>
    /// <exception cref="RequestRejectedException">The client has no right to read the pool.</exception>
    public async IAsyncEnumerable<PoolView> WatchTransactionsAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var follower = new HistoryFollower(_client, _paths, token => ReadAsync(mixAfter: null, token));
        await foreach (CacheSnapshot state in follower.FollowAsync(cancellationToken).ConfigureAwait(false))
            yield return new PoolView(_paths, state);

        // The server does not tell the transactions.
        await foreach (PoolView view in WatchAsync(cancellationToken).ConfigureAwait(false))
            yield return view;
    }

    /// <summary>
    /// Gives back all slices, except those with <see cref="SliceRequest.KeepFor"/>. This process loses those, and they
    /// stay for their time. Ends the work in the background.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        await _desk.DisposeAsync().ConfigureAwait(false);
        await _own.DisposeAsync().ConfigureAwait(false);
    }

    internal CancellationToken LeaveRequested(OwnSlice slice) => slice.LeaveRequested(over => _own.Run(
        PoolSettings.TellWhenClosedAsync(_client, _paths, slice, over, _own.Stopped)));

    internal ValueTask<ClaimRefusal> ResizeAsync(
        OwnSlice slice, PoolResources resources, CancellationToken cancellationToken) =>
        new SliceResizing(_client, _own, _desk, _candidate, _route, slice).RunAsync(resources, cancellationToken);

    internal ValueTask ReleaseAsync(OwnSlice slice) => _own.ReleaseAsync(slice);

    internal ValueTask<LateVersion> ProveAsync(OwnSlice slice, CancellationToken cancellationToken) =>
        _claims.ProveAsync(slice, cancellationToken);

    private async ValueTask<ClaimResult> ClaimAsync(
        SliceRequest request, bool waits, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(request);
        request.Validate();
        using IDisposable? waiting = waits ? ReportWait("a slice", static () => WhyClaimsWait) : null;
        (OwnSlice? own, ClaimRefusal refusal, int retries) =
            await _claims.ClaimAsync(request, waits, cancellationToken).ConfigureAwait(false);
        return own?.Granted is { } granted
            ? new ClaimResult(new Slice(this, own, granted, retries)) : new ClaimResult(refusal);
    }

    private async ValueTask WaitUntilEmptyAsync(LeftSlices left, CancellationToken cancellationToken)
    {
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _own.Stopped);
        try
        {
            await foreach (PoolView view in WatchAsync(ends.Token).ConfigureAwait(false))
            {
                left.Take(view);
                if (left.Count == 0)
                    return;
                if (left.HasKept)
                    _candidate.Stand(); // If the process of a kept slice has ended, only an allocator ends the slice.
            }
        }
        catch (OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new ObjectDisposedException(nameof(ResourcePool));
        }

        throw new ObjectDisposedException(nameof(CoordinationClient));
    }

    private IDisposable ReportWait(string what, Func<string?> findReason) => new WaitReport(
        _client, _paths.Root, ContenderId.Default, what, _logger, () => new ValueTask<string?>(findReason())).Begin();

    private async ValueTask<CacheSnapshot> ReadAsync(TimeSpan? mixAfter, CancellationToken cancellationToken)
    {
        ZnodeCache cache = await CacheAsync(mixAfter, cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
            return cache.Current;
    }

    private ValueTask<ZnodeCache> CacheAsync(TimeSpan? mixAfter, CancellationToken cancellationToken)
    {
        var options = new CacheOptions
        {
            Filter = path => !path.IsAtOrBelow(_paths.Allocator),
            MixAfter = mixAfter,
            LoggerFactory = _logs,
        };
        return _client.CacheAsync(_paths.Root, options, cancellationToken);
    }
}
