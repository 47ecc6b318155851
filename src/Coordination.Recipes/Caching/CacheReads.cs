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
    private const int MostBytesOpenIfSlow = 256 << 10;
    private const int FirstRoom = 2;

    // About five seconds. After them the cache reports its failure.
    private const int MostThrottledInRow = 20;

    private static readonly TimeSpan SlowAnswer = TimeSpan.FromSeconds(1);

    private readonly Queue<(CacheBatch Batch, long SentAt, Task<CacheBatch.Answer?> Answer)> _open = new();
    private readonly List<CacheBatch> _unsent = []; // Empty, unless a batch has failed.
    private PartedReads _parts = new(client);
    private CancellationTokenSource? _stop; // Gives up the open batches.

    public int Count => _open.Count + _unsent.Count;

    /// <summary>
    /// How many batches may be on their way. The size of an answer is not known before it comes. So this number grows
    /// by one with each answer while it is used up, and falls at once after a large or slow answer, or a refusal.
    /// A batch that is read in parts is alone, or later ones would overtake it.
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
        for (int throttled = 0; ;)
        {
            Send();
            try
            {
                if (await _open.Peek().Answer.ConfigureAwait(false) is { } answer)
                {
                    Adapt(answer, _open.Dequeue().SentAt);
                    return answer;
                }

                await TakeAllBackAsync().ConfigureAwait(false);
                _parts.Part();
            }
            catch (RequestRejectedException busy) when (
                busy.Code == ErrorCode.ThrottledOp && throttled < MostThrottledInRow)
            {
                // A busy server almost always refuses at least one batch of a large tree.
                throttled++;
                await TakeAllBackAsync().ConfigureAwait(false);
                await PassingRefusal.PassAsync(client, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Gives up the batches that are on their way.</summary>
    public ValueTask DisposeAsync() => TakeAllBackAsync();

    private void Adapt(CacheBatch.Answer answer, long sentAt)
    {
        // Changed znodes must be read together if possible: see CacheFold. A listing ends with a sync.
        if (_parts.AreParted && (answer.Batch.Listing is null || answer.SyncedTo is not null))
            _parts = new PartedReads(client);
        int most = _parts.AreParted ? 1 : Count + 1 < Room ? Room : Room + 1;
        int bytes = client.TimeProvider.GetElapsedTime(sentAt) > SlowAnswer ? MostBytesOpenIfSlow : MostBytesOpen;
        Room = (int)Math.Clamp(bytes / PartedReads.BytesOf(answer.Results), 1, most);
    }

    private void Send()
    {
        while (_open.Count < Room && _unsent is [var batch, ..])
        {
            _unsent.RemoveAt(0);
            _stop ??= CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            _open.Enqueue((
                batch,
                client.TimeProvider.GetTimestamp(),
                RepeatedCall.AcrossSessionsAsync(client, token => ReadAsync(batch, token), _stop.Token).AsTask()));
        }
    }

    // The batches behind a failed one are sent again too, as no answer may be older than the one before it.
    private async ValueTask TakeAllBackAsync()
    {
        using CancellationTokenSource? stop = _stop;
        (_stop, Room) = (null, 1);
        stop?.Cancel();
        _unsent.InsertRange(0, _open.Select(static open => open.Batch));
        while (_open.Count > 0)
            await ((Task)_open.Dequeue().Answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Reads a batch. Returns null if it has to be read in parts.</summary>
    private async ValueTask<CacheBatch.Answer?> ReadAsync(CacheBatch batch, CancellationToken stop)
    {
        if (batch.Requests.Count == 0)
            return new CacheBatch.Answer(batch, [], await SyncAsync(stop).ConfigureAwait(false));
        if (_parts.AreParted)
            return new CacheBatch.Answer(batch, await _parts.ReadAsync(batch.Requests, stop).ConfigureAwait(false));
        try
        {
            IReadOnlyList<IRequest> reads = DivisibleReads.Of(batch.Requests);
            return new CacheBatch.Answer(
                batch, await client.ReadManyAsync(reads, options: null, stop).ConfigureAwait(false));
        }
        catch (Exception error) when (PartedReads.MayBeTooLong(error))
        {
            return null;
        }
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
