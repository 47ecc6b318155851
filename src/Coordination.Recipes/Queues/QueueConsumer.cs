using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;

namespace Coordination.Recipes.Queues;

/// <summary>Takes items from a queue and has them handled, a number of them at a time.</summary>
internal sealed partial class QueueConsumer(
    DistributedQueue queue, ICoordinationClient client, int? mostAttempts, ConsumeOptions options,
    NonBlockingLogger logger)
{
    // How long a stopping consumer tries to record that an item is done.
    private static readonly TimeSpan LastWord = TimeSpan.FromSeconds(2);

    /// <param name="handle">Does the work.</param>
    /// <param name="stop">Tells the consumer to take no more items, and to finish those in hand.</param>
    public async Task RunAsync(Func<QueueItem, CancellationToken, Task> handle, CancellationToken stop)
    {
        try
        {
            await Task.WhenAll(Enumerable.Range(0, options.Concurrency).Select(_ => WorkAsync(handle, stop)))
                .ConfigureAwait(false);
        }
        finally
        {
            await logger.FlushAsync().ConfigureAwait(false);
        }
    }

    private async Task WorkAsync(Func<QueueItem, CancellationToken, Task> handle, CancellationToken stop)
    {
        // The handler is the application's, and may block. It must block neither the caller nor other handlers, even if
        // an ensemble in this process answers at once.
        await new LaterTurn(WorkScheduler.For(client.TimeProvider));
        while (true)
        {
            try
            {
                QueueItem item = await queue.TakeAsync(stop).ConfigureAwait(false);
                await using (item.ConfigureAwait(false))
                    await HandleAsync(item, handle, stop).ConfigureAwait(false);
                continue;
            }
            catch (Exception refused) when (!IsEnd(refused, stop))
            {
                Log.Refused(logger, LoggedReason.TraceOf(refused), queue.Path, LoggedReason.Of(refused));
            }

            // A right may be granted, and a quota raised, while the consumer goes on.
            await PassingRefusal.PassLongAsync(client, stop).ConfigureAwait(false);
        }
    }

    private static bool IsEnd(Exception error, CancellationToken stop) => error switch
    {
        OperationCanceledException => stop.IsCancellationRequested,
        RequestRejectedException refused => refused.Code == ErrorCode.AuthFailed,
        _ => error is ObjectDisposedException,
    };

    private async ValueTask HandleAsync(
        QueueItem item, Func<QueueItem, CancellationToken, Task> handle, CancellationToken stop)
    {
        using (FinishToken token = TokenFor(item, item.Lost, options.FinishTimeout, stop))
        {
            try
            {
                await handle(item, token.Token).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                // Whatever the handler throws concerns this item alone.
                bool isInterrupted = ClientEnd.Explains(failure, client)
                    || (stop.IsCancellationRequested
                        && (failure is OperationCanceledException || token.IsOvertime));
                await FailAsync(item, failure, isInterrupted).ConfigureAwait(false);
                return;
            }
        }

        if (!item.IsOver)
            await CompleteAsync(item, stop).ConfigureAwait(false);
    }

    private FinishToken TokenFor(QueueItem item, CancellationToken lost, TimeSpan time, CancellationToken stop) => new(
        lost, client.TimeProvider, time, failure => Log.CallbackFailed(logger, failure, item.Path), stop);

    // Work must not be repeated because a server is busy, or because the consumer stops meanwhile.
    private async ValueTask CompleteAsync(QueueItem item, CancellationToken stop)
    {
        using FinishToken patience = TokenFor(item, lost: default, LastWord, stop);
        while (true)
        {
            try
            {
                if (!await item.CompleteAsync(patience.Token).ConfigureAwait(false))
                    Log.TakenOver(logger, item.Path, item.Attempt);
                return;
            }
            catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
            {
                await PassingRefusal.PassAsync(client, patience.Token).ConfigureAwait(false);
            }
            catch (Exception refused)
            {
                Log.NotRecorded(logger, LoggedReason.TraceOf(refused), item.Path, LoggedReason.Of(refused));
                if (refused is ObjectDisposedException)
                    throw; // The client was disposed, and the consumer ends.
                if (!stop.IsCancellationRequested)
                    await item.RetryAfterAsync(options.DelayAfter(item.Attempt)).ConfigureAwait(false);
                return;
            }
        }
    }

    private async ValueTask FailAsync(QueueItem item, Exception failure, bool isInterrupted)
    {
        if (item.IsOver)
        {
            Log.FailedAfterEnd(logger, failure, item.Path);
        }
        else if (isInterrupted)
        {
            Log.Interrupted(logger, item.Path, item.Attempt); // It goes back at once, for other consumers.
        }
        else if (!item.IsHeld)
        {
            // The handler usually fails by its cancelled token, or by a call of the lost session.
            Log.Lost(logger, LoggedReason.TraceOf(failure), item.Path, item.Attempt);
        }
        else if (item.Attempt >= mostAttempts)
        {
            Log.FailedLast(logger, failure, item.Path, item.Attempt); // The next client that looks puts it aside.
        }
        else
        {
            TimeSpan delay = options.DelayAfter(item.Attempt);
            Log.Failed(logger, failure, item.Path, item.Attempt, delay.TotalMilliseconds);
            await item.RetryAfterAsync(delay).ConfigureAwait(false);
        }
    }
}
