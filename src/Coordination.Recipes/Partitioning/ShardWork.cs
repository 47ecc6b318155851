using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Election;
using Coordination.Recipes.Internal;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Partitioning;

/// <summary>
/// The work on one shard. It begins when the member owns the shard, and is told to end when the shard is lost or is to
/// move. The member gives the shard up when the work has ended, and not before.
/// </summary>
internal sealed partial class ShardWork(
    ShardLease lease, Func<ShardLease, CancellationToken, Task> work, PartitionOptions options,
    ICoordinationClient client, ILogger logger) : IThreadPoolWorkItem
{
    private readonly TimeProvider _clock = client.TimeProvider;
    private readonly CancellationTokenSource _release = new();

    public ShardLease Lease => lease;

    /// <summary>Tells the work to end. A callback that blocks holds up no work on other shards.</summary>
    public void Release() => WorkScheduler.For(_clock).PostApart(this);

    void IThreadPoolWorkItem.Execute()
    {
        try
        {
            _release.Cancel();
        }
        catch (AggregateException failure)
        {
            // Callbacks belong to the application; they must not end the member.
            Log.CallbackFailed(logger, failure, lease.Shard);
        }
    }

    public async Task RunAsync()
    {
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(_release.Token);
        using CancellationTokenRegistration told = lease.AlsoTell(ends);
        var backoff = new TermBackoff(options.RetryDelay, options.MaxRetryDelay);
        try
        {
            while (!ends.IsCancellationRequested && !lease.IsGivenUp)
                await WorkAsync(backoff, ends.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (ends.IsCancellationRequested || !lease.IsHeld)
        {
            // The work has ended as it was told to.
        }

        try
        {
            await lease.DisposeAsync().ConfigureAwait(false);
        }
        catch (RequestRejectedException refused)
        {
            Log.NotReleased(logger, lease.Shard, LoggedReason.Of(refused));
        }
    }

    private async ValueTask WorkAsync(TermBackoff backoff, CancellationToken ends)
    {
        long began = _clock.GetTimestamp();
        try
        {
            await work(lease, ends).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (ends.IsCancellationRequested || !lease.IsHeld)
        {
            throw;
        }
        catch (CoordinationException) when (!lease.IsHeld)
        {
            // The work was at a call when the shard was lost. The token tells it next.
        }
        catch (Exception failure)
        {
            // The work belongs to the application: whatever it throws ends this attempt only.
            TimeSpan delay = backoff.Next(_clock.GetElapsedTime(began));
            if (!ClientEnd.Explains(failure, client)) // If it does, the member ends too, and the work with it.
                Log.WorkFailed(logger, failure, lease.Shard, delay.TotalMilliseconds);
            await _clock.DelayAsync(delay, ends).ConfigureAwait(false);
            return;
        }

        // The work is done, and the shard stays until it is to move. A shard that the application gives up is claimed
        // again, but not at once.
        await lease.Resignation.WaitAsync(_clock, Timeout.InfiniteTimeSpan, ends).ConfigureAwait(false);
        await _clock.DelayAsync(options.RetryDelay, ends).ConfigureAwait(false);
    }
}
