using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// One call that gives a slice of this process another size. To shrink, a slice is simply written. To grow, it needs
/// room, as a claim does.
/// </summary>
internal sealed class SliceResizing(
    ICoordinationClient client, OwnSlices own, PoolDesk desk, AllocatorCandidate candidate, ClaimRoute route,
    OwnSlice slice)
{
    private static readonly ReadOptions Newest = new() { Consistency = ReadConsistency.Linearizable };

    private readonly IWorkScheduler _scheduler = WorkScheduler.For(client.TimeProvider);
    private bool _mayBeResized;

    /// <summary>Gives the slice another size. If that is refused, the slice stays as it is.</summary>
    /// <exception cref="InvalidOperationException">The slice is not held any more.</exception>
    public async ValueTask<ClaimRefusal> RunAsync(PoolResources amounts, CancellationToken cancellationToken)
    {
        await slice.Changes.EnterAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            Zxid? before = slice.Entry?.ChangedAt;
            for (int attempt = 1; attempt <= PoolClaims.MostAttempts; attempt++)
            {
                if (slice is not { IsHeld: true, Entry: { } entry })
                    throw NotHeld();
                ClaimRefusal refusal = entry.Held.Covers(amounts)
                    ? await ShrinkAsync(entry, amounts, cancellationToken).ConfigureAwait(false)
                    : await GrowAsync(entry, amounts, attempt, cancellationToken).ConfigureAwait(false);
                if (refusal != ClaimRefusal.Conflict)
                    return refusal;
            }

            // The answer to the last write may have been lost. The slice was read again then.
            if (slice.Entry is { Record.Ask: not null })
                await WithdrawSurelyAsync(cancellationToken).ConfigureAwait(false);
            return slice is { IsHeld: true, Entry: { } now } && now.ChangedAt != before && now.Held == amounts
                ? ClaimRefusal.None : ClaimRefusal.Conflict;
        }
        catch (RequestRejectedException late) when (_mayBeResized)
        {
            throw LateRefusal.Of(late);
        }
        finally
        {
            slice.Changes.Leave();
        }
    }

    private InvalidOperationException NotHeld() =>
        new($"The slice '{PoolPaths.IdOf(slice.Path)}' is not held any more.");

    // It is written even if it has this size already: an earlier change that was given up may still be on its way.
    private async ValueTask<ClaimRefusal> ShrinkAsync(
        SliceEntry entry, PoolResources amounts, CancellationToken cancellationToken)
    {
        SliceRecord record = entry.Record.Copy();
        record.Take(amounts);
        record.Ask = null;
        return await TryWriteAsync(entry, record, cancellationToken).ConfigureAwait(false)
            ? ClaimRefusal.None : ClaimRefusal.Conflict;
    }

    private async ValueTask<ClaimRefusal> GrowAsync(
        SliceEntry entry, PoolResources amounts, int attempt, CancellationToken cancellationToken)
    {
        SliceRecord record = entry.Record.Copy();
        record.Ask = SliceQuestion.Of(amounts);
        record.Refused = null;
        if (!route.IsDirect && (!desk.IsAllocator || attempt > 1))
            return await ApplyAsync(entry, record, cancellationToken).ConfigureAwait(false);
        var claim = new DirectClaim(slice.Path, record, isNew: false, route.Insists, _scheduler)
        {
            ChangedAt = entry.ChangedAt,
        };
        DirectAnswer answer = await desk.AskAsync(claim, cancellationToken).ConfigureAwait(false);
        if (answer.Refusal == ClaimRefusal.Conflict)
            route.OnOvertaken();
        if (answer.Slice is { } resized)
            slice.Take(resized);
        return answer.Refusal;
    }

    /// <summary>Asks the allocator, which answers by writing the znode of the slice.</summary>
    private async ValueTask<ClaimRefusal> ApplyAsync(
        SliceEntry entry, SliceRecord record, CancellationToken cancellationToken)
    {
        candidate.Stand();
        using CancellationTokenSource patience = client.TimeProvider.CancelledAfter(PoolClaims.Patience);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        try
        {
            Completion<SliceEntry?> answer = slice.Ask(entry.ChangedAt, end.Token);
            if (!await TryWriteAsync(entry, record, end.Token).ConfigureAwait(false))
                return ClaimRefusal.Conflict;
            if (await answer.Task.ConfigureAwait(false) is not { } answered)
                return ClaimRefusal.Conflict;
            slice.Take(answered);
            return answered.Record.Refused is null
                ? ClaimRefusal.None : SliceQuestion.RefusalIn(answered.Record);
        }
        catch (OperationCanceledException)
        {
            await WithdrawSurelyAsync(cancellationToken).ConfigureAwait(false);
            route.OnSilence();
            return ClaimRefusal.Conflict;
        }
    }

    private async ValueTask WithdrawSurelyAsync(CancellationToken cancellationToken)
    {
        try
        {
            await WithdrawAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            own.Run(WithdrawLaterAsync());
            throw;
        }
    }

    // The caller has gone. The next change of the slice waits for this.
    private async Task WithdrawLaterAsync()
    {
        try
        {
            await slice.Changes.EnterAsync(own.Stopped).ConfigureAwait(false);
            try
            {
                await WithdrawAsync(own.Stopped).ConfigureAwait(false);
            }
            finally
            {
                slice.Changes.Leave();
            }
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException
            or CoordinationException or InvalidDataException)
        {
            // The slice may get the size that the caller has asked for.
        }
    }

    // Or an allocator might answer later, and the slice would grow without its holder's knowledge.
    private async ValueTask WithdrawAsync(CancellationToken cancellationToken)
    {
        await ReadAsync(cancellationToken).ConfigureAwait(false);
        while (slice is { IsHeld: true, Entry: { Record.Ask: not null } asked })
        {
            SliceRecord record = asked.Record.Copy();
            record.Ask = null;
            await TryWriteAsync(asked, record, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Writes the znode of a slice, by its version. False if somebody else has written it, or the answer was lost. Then
    /// it is read again.
    /// </summary>
    private async ValueTask<bool> TryWriteAsync(
        SliceEntry entry, SliceRecord record, CancellationToken cancellationToken)
    {
        try
        {
            Stat stat = await client.SetAsync(
                slice.Path, PoolCodec.Write(record), entry.Version, options: null, cancellationToken)
                .ConfigureAwait(false);
            _mayBeResized = true; // An allocator may answer a question at any time.
            SliceEntry after = entry.With(record);
            after.Wrote(stat.Mzxid, stat.Version);
            slice.Take(after);
            return true;
        }
        catch (OperationCanceledException)
        {
            _mayBeResized = true; // Cancelling stops the waiting, not the write.
            throw;
        }
        catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
        {
            await PassingRefusal.PassAsync(client, cancellationToken).ConfigureAwait(false);
            return false;
        }
        catch (Exception doubt) when (doubt is OutcomeUnknownException
            or RequestRejectedException { Code: ErrorCode.BadVersion or ErrorCode.NoNode }
            || (doubt is SessionExpiredException && slice.Keeper is not null))
        {
            _mayBeResized |= doubt is OutcomeUnknownException or SessionExpiredException { MayHaveHappened: true };
            await PassingRefusal.PassFailureAsync(client, doubt, cancellationToken).ConfigureAwait(false);
            await ReadAsync(cancellationToken).ConfigureAwait(false);
            return false;
        }
    }

    private async ValueTask ReadAsync(CancellationToken cancellationToken)
    {
        ZNode? found = await RepeatedCall.UntilAnsweredAsync(
            client, token => client.TryGetAsync(slice.Path, Newest, token), PassingRefusal.Is, cancellationToken)
            .ConfigureAwait(false);
        if (found is { } znode && SliceEntry.Read(znode) is { } read && read.Record.Keeper == slice.Keeper)
            slice.Take(read);
        else
            slice.Lose();
    }
}
