using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;
using Coordination.Work;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Keeps slices beyond their sessions. It writes the znode of each again and again. If the process ends, the slice
/// stays for a while, and another process can take it over.
/// </summary>
internal sealed class SliceKeeper(ICoordinationClient client, OwnSlices own)
{
    // Writes in the time that a slice is kept. So a few of them may fail.
    private const int Writes = 4;

    // A write serves in place of the next one while it is younger than these shares of the time between two writes.
    // The difference between them is the least time for which a proven version stays.
    private const double FreshForProof = 0.25;
    private const double FreshForKeeping = 0.5;

    // No znode has this version, so a check of it is refused.
    private const int NoVersion = int.MinValue;

    private readonly TimeProvider _clock = client.TimeProvider;

    /// <summary>Keeps a slice until it is given back, taken over or ended.</summary>
    /// <param name="slice">The slice.</param>
    /// <param name="writtenAt">A timestamp before the last write of its znode.</param>
    /// <param name="cancellationToken">Ends the first writes.</param>
    /// <returns>False if it cannot be proven that the slice is still there.</returns>
    public async ValueTask<bool> TryKeepAsync(OwnSlice slice, long writtenAt, CancellationToken cancellationToken)
    {
        TimeSpan keepFor = TimeOf(slice.Entry!); // Not null: it was granted.
        slice.KeepFrom(writtenAt, keepFor);

        // A claim may have waited for longer than the slice is kept. Then only another write proves it.
        for (int attempt = 0; attempt < Writes && slice.KeptFor < keepFor / 2; attempt++)
        {
            if (!await TryWriteAsync(slice, keepFor, cancellationToken).ConfigureAwait(false))
                return false;
        }

        if (!slice.IsHeld)
            return false;
        own.Run(KeepAsync(slice, keepFor));
        own.Run(ExpireAsync(slice));
        return true;
    }

    /// <summary>
    /// Writes a claim from time to time while it waits for room. Else its process would count as dead after a while,
    /// and the claim would begin again at the end of the line.
    /// </summary>
    public async Task KeepWaitingAsync(OwnSlice slice)
    {
        try
        {
            do
                await _clock.DelayAsync(KeptReaper.Waiting / Writes, slice.KeepingEnded).ConfigureAwait(false);
            while (await TryStayAsync(slice).ConfigureAwait(false));
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The claim was given up, or the pool or its client was disposed.
        }
    }

    /// <summary>
    /// Returns the version that the znode has while the slice belongs to this process. For that it writes the znode. So
    /// the next write, which would change the version, does not follow at once. Right after a write it only reads, or
    /// overlapping transactions would change the version for each other.
    /// </summary>
    public async ValueTask<LateVersion> ProveAsync(OwnSlice slice, CancellationToken cancellationToken)
    {
        if (slice is not { IsHeld: true, Entry: { } entry })
            return new LateVersion(NoVersion, Within: null);
        TimeSpan keepFor = TimeOf(entry);
        bool isOwn = IsFresh(slice, keepFor, FreshForProof)
            ? await IsOwnAsync(slice, keepFor, cancellationToken).ConfigureAwait(false)
            : await TryWriteAsync(slice, keepFor, cancellationToken).ConfigureAwait(false);
        return new LateVersion(isOwn ? slice.Entry!.Version : NoVersion, Within: null); // Not null: it was granted.
    }

    private static TimeSpan TimeOf(SliceEntry slice) => TimeSpan.FromMilliseconds(slice.Record.KeepMs ?? 0);

    private static bool IsFresh(OwnSlice slice, TimeSpan keepFor, double share) =>
        slice.KeptFor > keepFor - (share * keepFor / Writes);

    private async Task ExpireAsync(OwnSlice slice)
    {
        try
        {
            for (TimeSpan left = slice.KeptFor; left > TimeSpan.Zero; left = slice.KeptFor)
                await _clock.DelayAsync(left, slice.KeepingEnded).ConfigureAwait(false);
            own.Expire(slice);
        }
        catch (OperationCanceledException)
        {
            // It was given back, or the pool was disposed. Then the slice stays for its time.
        }
    }

    private async Task KeepAsync(OwnSlice slice, TimeSpan keepFor)
    {
        try
        {
            while (slice.IsHeld)
            {
                await _clock.DelayAsync(keepFor / Writes, slice.KeepingEnded).ConfigureAwait(false);
                bool isJustWritten = IsFresh(slice, keepFor, FreshForKeeping);
                if (!isJustWritten && !await TryWriteAsync(slice, keepFor, slice.KeepingEnded).ConfigureAwait(false))
                    own.End(slice);
            }
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The same. Or the client was disposed.
        }
    }

    /// <summary>Writes a claim as it is. False if it does not wait any more.</summary>
    private async ValueTask<bool> TryStayAsync(OwnSlice slice)
    {
        try
        {
            ZNode? found = await client.TryGetAsync(slice.Path, options: null, slice.KeepingEnded)
                .ConfigureAwait(false);
            if (found is not { } claim || SliceEntry.Read(claim) is not { Record.Host: null })
                return false;
            await client.SetAsync(
                slice.Path, claim.Data, claim.Stat.Version, options: null, slice.KeepingEnded).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is CoordinationException or InvalidDataException)
        {
            // An allocator has just answered, or one of the next writes comes in time.
        }

        return true;
    }

    /// <summary>Writes the znode. False if the slice belongs to another process, or is gone.</summary>
    private async ValueTask<bool> TryWriteAsync(
        OwnSlice slice, TimeSpan keepFor, CancellationToken cancellationToken)
    {
        SliceEntry entry = slice.Entry!; // Not null: the slice was granted.
        long sentAt = _clock.GetTimestamp();
        try
        {
            Stat stat = await client.SetAsync(
                slice.Path, PoolCodec.Write(entry.Record), entry.Version,
                new RequestOptions { Deadline = keepFor / Writes }, cancellationToken).ConfigureAwait(false);
            SliceEntry after = entry.With(entry.Record);
            after.Wrote(stat.Mzxid, stat.Version);
            slice.Take(after);
            slice.KeepFrom(sentAt, keepFor);
            slice.NotWrittenBecause = null;
            return true;
        }
        catch (CoordinationException failure)
        {
            slice.NotWrittenBecause = LoggedReason.Of(failure);
            // The answer was lost, or somebody else has written the znode; perhaps this process, to resize the slice.
            return await IsOwnAsync(slice, keepFor, cancellationToken).ConfigureAwait(false);
        }
    }

    private async ValueTask<bool> IsOwnAsync(OwnSlice slice, TimeSpan keepFor, CancellationToken cancellationToken)
    {
        try
        {
            ZNode? found = await client.TryGetAsync(
                slice.Path, new ReadOptions { Deadline = keepFor / Writes }, cancellationToken).ConfigureAwait(false);
            if (found is not { } znode || SliceEntry.Read(znode) is not { } read || read.Record.Keeper != slice.Keeper)
                return false;
            slice.Take(read);
            return true;
        }
        catch (Exception unread) when (unread is CoordinationException or InvalidDataException)
        {
            return true; // Unknown. The slice is held until its time is over.
        }
    }
}
