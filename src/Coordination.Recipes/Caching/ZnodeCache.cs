using System.Runtime.CompilerServices;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Snapshots;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Caching;

/// <summary>
/// A copy of a znode, of its children, or of its whole subtree in the memory of this process. The copy follows the
/// ensemble. Reading it costs no request. It is read as snapshots: each shows the tree at one moment, so that the
/// changes of one transaction are seen together or not at all. A later snapshot never shows an older state.
/// </summary>
/// <remarks>
/// <para><b>Suspended</b>: the last snapshot stays. When the client reconnects, the cache catches up with what it
/// missed. <b>Lost</b>: the same, in the client's next session. The cache holds nothing in the ensemble but one watch,
/// which is removed when the cache is disposed. A <see cref="CoordinationClient"/> also fills it from a server without
/// a quorum, if it accepts one. The snapshot may be old then.</para>
/// <para>If the znode is missing the cache is empty. It fills when the znode is created, and empties when it is
/// deleted. A znode that the client may not read is left out with all below it, and read again when it changes. If the
/// client loses the right to read the root, the tree grows beyond the options, or the heap is full, the last snapshot
/// stays, <see cref="Failure"/> tells the reason, and the cache tries again.</para>
/// <para>If znodes keep changing or vanishing before they are read, no moment may be known completely. The last
/// snapshot then stays, and after 10 s <see cref="Failure"/> says so. <see cref="CacheOptions.MixAfter"/> lets the
/// cache go on instead.</para>
/// <para>Apache ZooKeeper before 3.9 does not tell which change caused an event. There a snapshot may show a slightly
/// older state of znodes that change without a pause.</para>
/// </remarks>
public sealed partial class ZnodeCache : IAsyncDisposable
{
    // Reads in one round trip, and round trips at a time: enough for the ensemble never to wait for the client.
    private const int BatchSize = 256;
    private const int MostOpen = 8;
    private const int MostOpenListing = 32;

    // Events that may wait while a batch is read. If there are more, the whole tree is read again.
    private const int BufferedEvents = 1 << 16;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly ICoordinationClient _client;
    private readonly CacheOptions _options;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly Completion<bool> _first;
    private readonly NewestValue<CacheSnapshot> _newest;
    private readonly CacheRange _range;
    private readonly CacheFold _fold;
    private Exception? _failure;
    private long? _mixedSince;
    private Task _loop = Task.CompletedTask;

    private ZnodeCache(ICoordinationClient client, ZPath path, CacheOptions options)
    {
        _client = client;
        _options = options;
        _logger = LoopLogger.Of<ZnodeCache>(client, options.LoggerFactory);
        _first = new Completion<bool>(WorkScheduler.For(client.TimeProvider));
        _newest = new NewestValue<CacheSnapshot>(client.TimeProvider);
        _range = new CacheRange(path, options.Scope, options.Filter) { KnownPaths = options.KnownPaths };
        _fold = new CacheFold(_range, options.KeepsData);
    }

    /// <summary>The path that the cache was made for.</summary>
    public ZPath Path => _range.Root;

    /// <summary>The newest snapshot.</summary>
    public CacheSnapshot Current => _newest.Value!; // Not null: the start ends with the first snapshot.

    /// <summary>
    /// The reason why the cache does not follow the ensemble at present; null if there is none. A client that is
    /// disconnected or disposed does not count: its <see cref="ICoordinationClient.State"/> shows that. An exception of
    /// <see cref="CacheOptions.Filter"/> ends the cache, and is thrown to all that watch it. So does the failure of the
    /// client's replica in this process. A full heap does not.
    /// </summary>
    public Exception? Failure => Volatile.Read(ref _failure);

    internal static async ValueTask<ZnodeCache> StartAsync(
        ICoordinationClient client, ZPath path, CacheOptions options, CancellationToken cancellationToken)
    {
        var cache = new ZnodeCache(client, path, options);
        cache._first.CancelWith(cancellationToken);
        try
        {
            cache._loop = cache.RunAsync();
            await cache._first.Task.ConfigureAwait(false);
            return cache;
        }
        catch
        {
            await cache.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Yields the newest snapshot, then each newer one. A slow reader skips to the newest. Any number of readers may
    /// watch. The stream ends when the cache or its client is disposed, and throws what
    /// <see cref="CacheOptions.Filter"/> has thrown.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The client's replica in this process has failed.</exception>
    public IAsyncEnumerable<CacheSnapshot> WatchAsync(CancellationToken cancellationToken = default) =>
        _newest.WatchAsync(cancellationToken: cancellationToken);

    /// <summary>
    /// Yields all znodes as added, then the changes from one snapshot to the next, with the old and the new data. The
    /// changes of one transaction come together. For a slow reader many changes of a znode are one.
    /// </summary>
    public async IAsyncEnumerable<IReadOnlyList<CacheChange>> WatchChangesAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var seen = new CacheSnapshot(Path, Zxid.None, ZnodeTable.Empty);
        await foreach (CacheSnapshot snapshot in WatchAsync(cancellationToken).ConfigureAwait(false))
        {
            if (snapshot.ChangesSince(seen) is { Count: > 0 } changes)
                yield return changes;
            seen = snapshot;
        }
    }

    /// <summary>Stops following the ensemble. The last snapshot stays. Idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _loop.ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        var retry = new RetryPause(_client);
        try
        {
            while (true)
            {
                Exception failure = await FollowAsync().ConfigureAwait(false);
                if (_first.TrySetException(failure))
                    break;
                if (Failure is null)
                    retry.Reset(); // It has followed since the last one.
                Volatile.Write(ref _failure, failure);
                TimeSpan pause = retry.Next();
                Log.NotFollowing(_logger, Path, pause.TotalMilliseconds, LoggedReason.Of(failure));
                await _client.TimeProvider.DelayAsync(pause, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // Without a failure, the cache or its client was disposed, or the start was given up.
            Exception? failure = ClientEnd.FailureIn(over, _client);
            if (failure is not null)
                Volatile.Write(ref _failure, failure);
            _first.TrySetException(over);
            _newest.End(failure);
        }
        catch (Exception end)
        {
            // The filter belongs to the application. If it throws, nothing tells what belongs into the cache.
            Exception failure = end is CacheRange.FilterFailedException filter ? filter.Failure : end;
            Volatile.Write(ref _failure, failure);
            _newest.End(failure);
            if (!_first.TrySetException(failure))
                Log.Ended(_logger, failure, Path);
        }
    }

    /// <summary>Follows the ensemble as long as possible; returns the reason why it ends.</summary>
    private async ValueTask<Exception> FollowAsync()
    {
        var reads = new CacheReads(_client, Path, _stop.Token);
        var watching = new WatchOptions
        {
            Recursive = _range.IsRecursive,
            IncludeProgress = true,
            HearsOwnSyncsOnly = true,
            BufferedEvents = BufferedEvents,
        };
        _fold.Forget();
        var events = new EventBatches(_client, Path, watching, _stop.Token);
        await using (events.ConfigureAwait(false))
        await using (reads.ConfigureAwait(false))
            return await FollowAsync(events, reads).ConfigureAwait(false);
    }

    private async ValueTask<Exception> FollowAsync(EventBatches events, CacheReads reads)
    {
        try
        {
            Exception? problem;
            do
                problem = await StepAsync(events, reads).ConfigureAwait(false);
            while (problem is null);
            return problem;
        }
        catch (Exception refused) when (refused is RequestRejectedException or OutcomeUnknownException)
        {
            return refused;
        }
        catch (OutOfMemoryException full)
        {
            _fold.Forget(); // This frees a listing. The application may have filled the heap only for a moment.
            return full;
        }
    }

    private async ValueTask<Exception?> StepAsync(EventBatches events, CacheReads reads)
    {
        int most = Math.Min(_fold.IsListing ? MostOpenListing : MostOpen, reads.Room);
        while (reads.Count < most && _fold.Next(BatchSize) is { } batch)
            reads.Ask(batch);
        if (reads.Count == 0)
        {
            await events.ReadAsync(_fold.Add).ConfigureAwait(false);
        }
        else
        {
            _fold.Take(await reads.NextAsync().ConfigureAwait(false));
            events.TakeThose(_fold.Add);
        }

        bool hasAdvanced = _fold.TryAdvance(expectsAnswers: reads.Count > 0);
        if (Problem() is { } problem)
            return problem;
        if (hasAdvanced)
            OnAdvanced(_fold.Shown!); // Not null: the fold has advanced.
        return null;
    }

    private void OnAdvanced(ZnodeTable table)
    {
        _mixedSince = _fold.IsMixed ? _mixedSince ?? _client.TimeProvider.GetTimestamp() : null;
        TimeSpan? mixedFor = _mixedSince is { } since ? _client.TimeProvider.GetElapsedTime(since) : null;
        if (mixedFor is null || mixedFor >= _options.MixAfter)
        {
            Show(new CacheSnapshot(Path, _fold.Zxid, table) { IsMixed = _fold.IsMixed });
        }
        else if (mixedFor >= Patience && Failure is not TimeoutException)
        {
            Volatile.Write(ref _failure, new TimeoutException(
                $"Znodes at '{Path}' change faster than they are read. Filter them out, or set MixAfter."));
            Log.Outpaced(_logger, Path);
        }
    }

    private Exception? Problem()
    {
        if (_fold.Refusal is { } refusal)
            return CoordinationException.For(refusal, Path);
        if (_fold.Count > _options.MaxZnodes)
            return new CacheLimitException($"There are more than {_options.MaxZnodes} znodes at '{Path}' (MaxZnodes).");
        return _fold.DataBytes > _options.MaxDataBytes
            ? new CacheLimitException(
                $"There are more than {_options.MaxDataBytes} bytes of data at '{Path}' (MaxDataBytes).")
            : null;
    }

    private void Show(CacheSnapshot snapshot)
    {
        Volatile.Write(ref _failure, null);
        _newest.Set(snapshot);
        _first.TrySetResult(true);
    }
}
