using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.Snapshots;
using Coordination.Requests;

namespace Coordination.Recipes.Pooling.History;

/// <summary>Follows a pool from one transaction to the next.</summary>
/// <param name="client">The client.</param>
/// <param name="paths">The znodes of the pool.</param>
/// <param name="readAsync">Reads the whole pool.</param>
internal sealed class HistoryFollower(
    ICoordinationClient client, PoolPaths paths, Func<CancellationToken, ValueTask<CacheSnapshot>> readAsync)
{
    private const int MostEvents = 1 << 16;
    private const int ReadsAtOnce = 1_000;

    /// <summary>
    /// Yields the pool as it is, then its state after each transaction. Ends if the server does not tell which
    /// transaction an event belongs to.
    /// </summary>
    public async IAsyncEnumerable<CacheSnapshot> FollowAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var watching = new WatchOptions
        {
            Recursive = true,
            IncludeProgress = true,
            HearsOwnSyncsOnly = true,
            BufferedEvents = MostEvents,
        };
        var events = new EventBatches(client, paths.Root, watching, cancellationToken);
        await using (events.ConfigureAwait(false))
        {
            // The stream is armed before the pool is read, so it tells of every change after the first state.
            await events.ReadAsync(static _ => { }).ConfigureAwait(false);
            PoolHistory? history = null;
            while (history is not { LacksZxids: true })
            {
                if (history is not { HasGap: false })
                {
                    history = new PoolHistory(paths, await readAsync(cancellationToken).ConfigureAwait(false));
                    yield return history.Shown;
                }

                await StepAsync(history, events, cancellationToken).ConfigureAwait(false);
                while (history.TryAdvance())
                    yield return history.Shown;
            }
        }
    }

    /// <summary>Reads what has changed. If nothing has, waits for an event.</summary>
    private async ValueTask StepAsync(PoolHistory history, EventBatches events, CancellationToken cancellationToken)
    {
        if (history.Unread.Count == 0)
        {
            await events.ReadAsync(history.Add).ConfigureAwait(false);
            return;
        }

        long askedAt = history.ChangeCount;
        ZPath[] unread = [.. history.Unread.Take(ReadsAtOnce)];
        IRequest[] reads = [.. unread.Select(static path => (IRequest)new GetDataRequest(path))];
        IReadOnlyList<OperationResult> results = await RepeatedCall.LookAsync(
            client, token => new PartedReads(client).ReadAsync(reads, token), cancellationToken).ConfigureAwait(false);

        // The answer may show later changes, whose events have usually come before it.
        events.TakeThose(history.Add);
        for (int i = 0; i < unread.Length; i++)
        {
            if (results[i].Code is not (ErrorCode.Ok or ErrorCode.NoNode))
                throw CoordinationException.For(results[i].Code, unread[i]);
            ZNode? found = results[i].Body is GetDataResponse body ? new ZNode(unread[i], body) : null;
            history.Take(unread[i], found, askedAt);
        }
    }
}
