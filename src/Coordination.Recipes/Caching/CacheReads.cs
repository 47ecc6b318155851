using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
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

    // About five seconds. After them the cache reports its failure.
    private const int MostThrottledInRow = 20;

    private readonly CancellationTokenSource _stop =
        CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    private readonly Queue<(CacheBatch Batch, Task<CacheBatch.Answer> Answer)> _open = new();
    private readonly List<CacheBatch> _unsent = []; // Empty, unless the server has refused a batch.

    public int Count => _open.Count + _unsent.Count;

    /// <summary>
    /// How many batches may be on their way. The size of an answer is not known before it comes. So this number grows
    /// by one with each answer while it is used up, and falls at once after a large answer or a refusal.
    /// </summary>
    public int Room { get; private set; } = FirstRoom;

    public void Ask(CacheBatch batch)
    {
        _unsent.Add(batch);
        Send();
    }

    /// <summary>Waits for the answer to the oldest batch.</summary>
    public async ValueTask<CacheBatch.Answer> NextAsync()
    {
        CacheBatch.Answer answer = await TakeAsync().ConfigureAwait(false);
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
        await DropAllAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    // A busy server almost always refuses at least one batch of a large tree. The later batches are sent again too, as
    // no answer may be older than the one before it.
    private async ValueTask<CacheBatch.Answer> TakeAsync()
    {
        for (int throttled = 0; ; throttled++)
        {
            Send();
            try
            {
                CacheBatch.Answer answer = await _open.Peek().Answer.ConfigureAwait(false);
                _open.Dequeue();
                return answer;
            }
            catch (RequestRejectedException busy) when (
                busy.Code == ErrorCode.ThrottledOp && throttled < MostThrottledInRow)
            {
                _unsent.InsertRange(0, _open.Select(static open => open.Batch));
                await DropAllAsync().ConfigureAwait(false);
                await PassingRefusal.PassAsync(client, _stop.Token).ConfigureAwait(false);
                Room = 1;
            }
        }
    }

    private void Send()
    {
        while (_open.Count < Room && _unsent is [var batch, ..])
        {
            _unsent.RemoveAt(0);
            _open.Enqueue((batch, SendAsync(batch)));
        }
    }

    private Task<CacheBatch.Answer> SendAsync(CacheBatch batch) =>
        RepeatedCall.AcrossSessionsAsync(client, token => ReadAsync(batch, token), _stop.Token).AsTask();

    private async ValueTask DropAllAsync()
    {
        while (_open.TryDequeue(out (CacheBatch Batch, Task<CacheBatch.Answer> Answer) open))
            await ((Task)open.Answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async ValueTask<CacheBatch.Answer> ReadAsync(CacheBatch batch, CancellationToken stop)
    {
        if (batch.Requests.Count == 0)
            return new CacheBatch.Answer(batch, [], await SyncAsync(stop).ConfigureAwait(false));
        return new CacheBatch.Answer(
            batch, await client.ReadInPartsAsync(batch.Requests, options: null, stop).ConfigureAwait(false));
    }

    /// <summary>Lets the stream tell how far it is. Returns a zxid that is not older than any answer so far.</summary>
    private async ValueTask<Zxid> SyncAsync(CancellationToken stop)
    {
        Zxid? seen = (client as CoordinationClient)?.LastZxid;
        try
        {
            return await client.SyncAsync(watched, options: null, stop).ConfigureAwait(false);
        }
        catch (RequestRejectedException refused) when (refused.Code == ErrorCode.NotReadOnly && seen is { } newest)
        {
            return newest; // The client accepts old data, and its stream is told of a refused sync too.
        }
    }
}
