using Coordination.Calls;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Watches;

/// <summary>
/// Reads the tree for watch streams: the existing znodes, or what a watch has missed. It reads again after a lost
/// session, and after a refusal that may pass. Any other error ends the streams, so that no reader waits for ever.
/// </summary>
internal sealed class WatchReader : IThreadPoolWorkItem
{
    /// <summary>A larger subtree is not compared znode by znode. Its streams only learn that it has changed.</summary>
    private const int MostCompared = 4_096;

    /// <summary>A subtree is not compared any more if new gaps have outdated this many listings.</summary>
    private const int MostOutdated = 3;

    private readonly ClientCore _core;
    private readonly Func<ValueTask<bool>> _tryRead;
    private readonly Action<WatchHub, Exception> _fail;

    /// <param name="core">The client.</param>
    /// <param name="tryRead">Reads, and tells the streams; false if it has to be read again.</param>
    /// <param name="fail">Ends the streams; called inside the gate.</param>
    private WatchReader(ClientCore core, Func<ValueTask<bool>> tryRead, Action<WatchHub, Exception> fail)
    {
        _core = core;
        _tryRead = tryRead;
        _fail = fail;
    }

    /// <summary>Begins to read the existing znodes for a stream that asked for them.</summary>
    public static void StartExisting(ClientCore core, WatchStream stream) => core.Scheduler.Post(new WatchReader(
        core, () => TryReadExistingAsync(core, stream), (hub, error) => hub.Fail(stream, error)));

    /// <summary>Begins to read what there is now, for a watch that has missed events.</summary>
    public static void StartDifference(ClientCore core, SharedWatch watch)
    {
        bool isTooLong = false; // It stays set, because each listing that breaks connections causes another gap.
        int listings = 0;
        core.Scheduler.Post(new WatchReader(core, TryReadAsync, (hub, error) => hub.Fail(watch, error)));

        async ValueTask<bool> TryReadAsync()
        {
            try
            {
                bool isTold = await TryReadDifferenceAsync(core, watch, isTooLong).ConfigureAwait(false);
                isTooLong |= watch.IsRecursive && ++listings >= MostOutdated;
                return isTold;
            }
            catch (CoordinationException error) when (watch.IsRecursive && !isTooLong
                && error.Code is ErrorCode.MarshallingError or ErrorCode.ConnectionLoss)
            {
                isTooLong = true;
                return false;
            }
        }
    }

    void IThreadPoolWorkItem.Execute() => _ = RunAsync();

    private static async ValueTask<bool> TryReadExistingAsync(ClientCore core, WatchStream stream)
    {
        int gaps = await PassGapAsync(core, () => stream.Watch).ConfigureAwait(false);
        TreeListing listing = await TreeListing.ReadWholeAsync(core, stream).ConfigureAwait(false);
        if (listing.IsCutShort)
            return true; // The stream has ended.
        bool isTold = false;
        core.WithWatches(stream, (hub, told) => isTold = hub.Synchronize(told, listing, gaps));
        return isTold;
    }

    private static async ValueTask<bool> TryReadDifferenceAsync(ClientCore core, SharedWatch watch, bool isTooLong)
    {
        await PassGapAsync(core, () => watch).ConfigureAwait(false);
        TreeListing listing = isTooLong
            ? await TreeListing.CutShortAsync(core, watch.Path).ConfigureAwait(false)
            : await TreeListing.ReadAtMostAsync(core, watch, MostCompared).ConfigureAwait(false);
        if (listing.Znodes.Count == 0)
            listing.MissingSince = await FindMissingSinceAsync(core, watch.Path).ConfigureAwait(false);
        bool isTold = false;
        core.WithWatches(watch, (hub, told) => isTold = hub.TellDifference(told, listing));
        return isTold;
    }

    /// <summary>Waits while a watch is in a gap, as a listing is of no use then. Returns its count of gaps.</summary>
    private static async ValueTask<int> PassGapAsync(ClientCore core, Func<SharedWatch?> watchOf)
    {
        while (true)
        {
            (int gaps, Completion<bool>? ended) = (0, null);
            core.WithWatches(watchOf, (_, find) =>
            {
                SharedWatch? watch = find();
                gaps = watch?.Gaps ?? 0;
                if (watch is { IsInGap: true, Streams.Count: > 0 })
                    watch.AwaitEndOfGap(ended = new Completion<bool>(core.Scheduler));
            });
            if (ended is null)
                return gaps;
            await ended.Task.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// A missing znode does not say whether another stood there in the meantime. Its nearest existing ancestor does, by
    /// the last change of its children.
    /// </summary>
    private static async ValueTask<Zxid?> FindMissingSinceAsync(ClientCore core, ZPath missing)
    {
        for (ZPath above = missing; !above.IsRoot;)
        {
            above = above.Parent;
            Answer<ExistsResponse> answer = (await core.Caller
                .ReadAsync<ExistsRequest, ExistsResponse, Answered<ExistsResponse>>(
                    new ExistsRequest(above), above, Projections.Raw, options: null, CancellationToken.None)
                .ConfigureAwait(false)).Answer;
            if (answer.Code != ErrorCode.NoNode)
                return answer.Body?.Stat.Pzxid; // Null if the client has no permission to read it.
        }

        return null;
    }

    private async Task RunAsync()
    {
        int refusals = 0;
        while (true)
        {
            ICoordinationSession session = _core.Session;
            try
            {
                if (await _tryRead().ConfigureAwait(false))
                    return;
                refusals = 0;
            }
            catch (CoordinationException) when (PlantedBugs.IsOn(PlantedBugs.ReadersEndInSilence))
            {
                return;
            }
            catch (SessionExpiredException) when (session.Lost.IsCancellationRequested)
            {
                // Read again from the beginning, in the next session.
            }
            catch (CoordinationException refused) when (WatchRetries.IsDue(refused.Code, refusals))
            {
                TimeSpan pause = WatchRetries.Delay(refusals++, _core.DrawJitter());
                await _core.Clock.DelayAsync(pause).ConfigureAwait(false);
            }
            catch (Exception error)
            {
                _core.WithWatches((fail: _fail, error), static (hub, failed) => failed.fail(hub, failed.error));
                return;
            }
        }
    }
}
