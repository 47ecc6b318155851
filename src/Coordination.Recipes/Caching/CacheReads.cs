using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Requests;

namespace Coordination.Recipes.Caching;

/// <summary>The batches of reads that are on their way. Their answers are taken in the order of the batches.</summary>
/// <param name="client">The client that reads.</param>
/// <param name="watched">The path of the cache's stream, which is told of no other syncs.</param>
/// <param name="cancellationToken">Gives up all reads.</param>
internal sealed class CacheReads(
    ICoordinationClient client, ZPath watched, CancellationToken cancellationToken) : IAsyncDisposable
{
    // A heartbeat waits behind these bytes, and the session is lost if it waits too long: 1.3 s at 100 Mbit/s.
    private const int MostBytesOpen = 16 << 20;
    private const int FirstRoom = 2;

    private readonly CancellationTokenSource _stop =
        CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    private readonly Queue<Task<CacheBatch.Answer>> _open = new();

    public int Count => _open.Count;

    /// <summary>
    /// How many batches may be on their way. The size of an answer is not known before it comes. So this number grows
    /// by one with each answer while it is used up, and falls at once after a large answer.
    /// </summary>
    public int Room { get; private set; } = FirstRoom;

    public void Ask(CacheBatch batch) => _open.Enqueue(
        RepeatedCall.AcrossSessionsAsync(client, token => ReadAsync(batch, token), _stop.Token).AsTask());

    /// <summary>Waits for the answer to the oldest batch.</summary>
    public async ValueTask<CacheBatch.Answer> NextAsync()
    {
        CacheBatch.Answer answer = await _open.Dequeue().ConfigureAwait(false);
        long bytes = 1;
        foreach (OperationResult result in answer.Results)
            bytes += (result.Body as GetDataResponse)?.Data.Length ?? 0;
        Room = (int)Math.Clamp(MostBytesOpen / bytes, 1, Count + 1 < Room ? Room : Room + 1);
        return answer;
    }

    /// <summary>Gives up the batches that are on their way.</summary>
    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        while (_open.TryDequeue(out Task<CacheBatch.Answer>? open))
            await ((Task)open).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async ValueTask<CacheBatch.Answer> ReadAsync(CacheBatch batch, CancellationToken stop)
    {
        if (batch.Requests.Count == 0)
        {
            Zxid syncedTo = await client.SyncAsync(watched, options: null, stop).ConfigureAwait(false);
            return new CacheBatch.Answer(batch, [], syncedTo);
        }

        return new CacheBatch.Answer(
            batch, await client.ReadInPartsAsync(batch.Requests, options: null, stop).ConfigureAwait(false));
    }
}
