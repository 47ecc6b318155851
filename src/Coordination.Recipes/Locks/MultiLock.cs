using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;

namespace Coordination.Recipes.Locks;

/// <summary>
/// Several mutexes as one: either all are held or none. They are always acquired in the order of their paths. So two
/// processes that want some of the same locks never wait for each other.
/// </summary>
/// <remarks>
/// During the wait for one lock the earlier ones are held. If one of these is lost, the acquisition begins again. When
/// the last lock is granted, all are checked once more, so there is a moment at which all are held. If the process is
/// suspended, cancelled or paused, the same happens as with <see cref="DistributedMutex"/>. The whole is lost as soon
/// as one lock is.
/// </remarks>
public sealed class MultiLock
{
    private readonly ICoordinationClient _client;
    private readonly ZPath[] _sorted;
    private readonly LockOptions _options;

    internal MultiLock(ICoordinationClient client, IReadOnlyList<ZPath> paths, LockOptions options)
    {
        _client = client;
        _options = options;
        Paths = [.. paths];
        _sorted = [.. paths];
        if (!PlantedBugs.IsOn(PlantedRecipeBugs.TakesInAnyOrder))
            Array.Sort(_sorted);
    }

    /// <summary>The paths of the mutexes, in the order in which they were given.</summary>
    public IReadOnlyList<ZPath> Paths { get; }

    /// <summary>Waits until all locks are granted.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled. None of the locks is held.</exception>
    public async ValueTask<MultiLease> AcquireAsync(CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (await AcquireAllAsync(cancellationToken).ConfigureAwait(false) is { } all)
                return all;
        }
    }

    /// <summary>As <see cref="AcquireAsync"/>, but waits for a limited time; null if that is over.</summary>
    public async ValueTask<MultiLease?> TryAcquireAsync(
        TimeSpan timeout = default, CancellationToken cancellationToken = default)
    {
        LockAcquirer.CheckTimeout(timeout);
        if (timeout == TimeSpan.Zero)
            return await TryAcquireAllAsync(cancellationToken).ConfigureAwait(false);
        using CancellationTokenSource late = _client.TimeProvider.CancelledAfter(timeout);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, late.Token);
        try
        {
            return await AcquireAsync(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>Acquires one lock after the other; null, with none held, if one of them was lost in the meantime.
    /// </summary>
    private async ValueTask<MultiLease?> AcquireAllAsync(CancellationToken cancellationToken)
    {
        var held = new List<LockLease>(_sorted.Length);
        MultiLease? all = null;
        try
        {
            foreach (ZPath path in _sorted)
            {
                held.Add(await AcquireNextAsync(path, held, cancellationToken).ConfigureAwait(false));
            }

            return all = await CombineAsync(held, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The caller has cancelled, or one of the held locks is lost.
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
        finally
        {
            if (all is null)
                Abandon(held);
        }
    }

    /// <summary>Waits for one more lock, for as long as all earlier ones are held.</summary>
    private async ValueTask<LockLease> AcquireNextAsync(
        ZPath path, List<LockLease> held, CancellationToken cancellationToken)
    {
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        CancellationTokenRegistration[] losses = PlantedBugs.IsOn(PlantedRecipeBugs.IgnoresEarlierLoss)
            ? [] : [.. held.Select(lease => lease.Grant.AlsoTell(ends))];
        try
        {
            return await _client.Lock(path, _options).AcquireAsync(ends.Token).ConfigureAwait(false);
        }
        finally
        {
            foreach (CancellationTokenRegistration loss in losses)
                loss.Dispose();
        }
    }

    /// <summary>Acquires all locks if they are free now; null, with none held, if one is not.</summary>
    private async ValueTask<MultiLease?> TryAcquireAllAsync(CancellationToken cancellationToken)
    {
        var held = new List<LockLease>(_sorted.Length);
        MultiLease? all = null;
        try
        {
            foreach (ZPath path in _sorted)
            {
                LockLease? lease = await _client.Lock(path, _options)
                    .TryAcquireAsync(TimeSpan.Zero, cancellationToken).ConfigureAwait(false);
                if (lease is null)
                    return null;
                held.Add(lease);
            }

            return all = await CombineAsync(held, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            if (all is null)
                Abandon(held);
        }
    }

    private async ValueTask<MultiLease?> CombineAsync(List<LockLease> held, CancellationToken cancellationToken)
    {
        if (!PlantedBugs.IsOn(PlantedRecipeBugs.IgnoresEarlierLoss)
            && !await StandAsync(held, cancellationToken).ConfigureAwait(false))
            return null;
        return new MultiLease([.. Paths.Select(path => held.Single(lease => lease.Path.Parent == path))]);
    }

    // A person may have deleted the znode of an earlier lock during the wait for the last one. A session never reads an
    // older state than it has seen, so a znode that exists here existed when the last lock was granted.
    private async ValueTask<bool> StandAsync(List<LockLease> held, CancellationToken cancellationToken)
    {
        try
        {
            Task<bool>[] looks =
            [
                .. held.SkipLast(1).SelectMany(static lease => lease.Grant.Contender.Paths)
                    .Select(path => StandsAsync(path, cancellationToken)),
            ];
            bool[] stand = await Task.WhenAll(looks).ConfigureAwait(false);
            return !stand.Contains(false) && held.TrueForAll(static lease => lease.IsHeld);
        }
        catch (SessionExpiredException)
        {
            return false;
        }
    }

    private async Task<bool> StandsAsync(ZPath path, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await _client.ExistsAsync(path, options: null, cancellationToken).ConfigureAwait(false)
                    is not null;
            }
            catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
            {
                // A server that is busy for a moment costs nobody the locks that are granted.
                await PassingRefusal.PassAsync(_client, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    // The requests go out now, or when a server is connected. Nothing waits for the answers.
    private static void Abandon(List<LockLease> held)
    {
        foreach (LockLease lease in held)
            _ = lease.DisposeAsync().AsTask();
    }
}
