using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Choosing;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Writes the answers of a round by one transaction. If it fails, or its answer is lost, the round is taken back, and
/// the next one is decided with what the tree shows by then.
/// </summary>
internal sealed class RoundWriter(
    ICoordinationClient client, PoolPaths paths, OpenClaims claims, RefusedWrites refusals, CancellationToken stop)
{
    /// <summary>
    /// Writes the answers, and tells the callers of this process. False if the round was taken back.
    /// </summary>
    /// <param name="book">The book, in which the answers are entered.</param>
    /// <param name="follower">Reads again what others have written.</param>
    /// <param name="round">The answers.</param>
    public async ValueTask<bool> WriteAsync(PoolBook book, PoolFollower follower, AllotmentRound round)
    {
        var write = new PoolWrite(book, round.Written);
        ICoordinationTransaction transaction = client.Transaction();
        write.AddTo(transaction);
        ICoordinationSession session = client.Session;
        try
        {
            IReadOnlyList<OperationResult> results =
                await transaction.CommitAsync(options: null, stop).ConfigureAwait(false);
            if (client.Session == session)
            {
                write.Succeeded(results);
                foreach (Allotment granted in round.Written.Where(static one => one.Wish.IsDirect))
                    claims.Grant(granted.After!, session); // Not null: it was written.
                return true;
            }
        }
        catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
        {
            round.Undo();
            await PassingRefusal.PassAsync(client, stop).ConfigureAwait(false);
            return false;
        }
        catch (RequestRejectedException overtaken) when (
            overtaken.Path is { } path && VersionedWriter.IsOvertaken(overtaken))
        {
            round.Undo();
            await OnOvertakenAsync(follower, round, path, overtaken.Code).ConfigureAwait(false);
            return false;
        }
        catch (RequestRejectedException refused) when (refused.Path is { } path)
        {
            // The client may not write this znode. The claims that do not need it must not wait for that.
            round.Undo();
            if (!refusals.TryPutAside(book, round, path, refused))
                throw;
            return false;
        }
        catch (Exception unclear) when (unclear is OutcomeUnknownException or SessionExpiredException
            || VersionedWriter.IsOvertaken(unclear))
        {
            // What was written is read again.
            await PassingRefusal.PassFailureAsync(client, unclear, stop).ConfigureAwait(false);
        }

        round.Undo();
        foreach (Allotment doubtful in round.Written.Where(static one => one.Wish.IsDirect))
            claims.Doubt(doubtful.Wish.Path);
        await ReadAgainAsync(follower, round).ConfigureAwait(false);
        return false;
    }

    private async ValueTask OnOvertakenAsync(PoolFollower follower, AllotmentRound round, ZPath path, ErrorCode why)
    {
        (PoolPart part, string name) = paths.Find(path);
        follower.Distrust(path);
        if (why == ErrorCode.NoNode
            && round.Written.Any(one => one.Wish.Path == path && one.Wish.IsDirect && one.Before is null))
        {
            // It is the first slice of this process, or the server has removed the container after the last one.
            await PoolSettings.EnsureAsync(client, path.Parent, CreateMode.Container, stop).ConfigureAwait(false);
            return;
        }

        bool isTenant = part is PoolPart.Tenant or PoolPart.Quota;
        foreach (Allotment one in round.Written.Where(static one => one.Wish.IsDirect))
        {
            if (name == (isTenant ? one.Tenant?.Name : one.Place?.Host.Name))
                claims.Miss(one.Wish.Path, isOvertaken: true);
        }
    }

    private async ValueTask ReadAgainAsync(PoolFollower follower, AllotmentRound round)
    {
        // The replica that serves now may not have applied yet what another one has committed.
        await RepeatedCall.AcrossSessionsAsync(
            client, token => client.SyncAsync(paths.Root, options: null, token), stop).ConfigureAwait(false);
        foreach (Allotment one in round.Written)
        {
            follower.Distrust(one.Wish.Path);
            if (one.Place is { } place)
                follower.Distrust(paths.Host(place.Host.Name));
            if (one.Tenant is { } tenant)
                follower.Distrust(paths.Tenant(tenant.Name));
            foreach (SliceEntry victim in one.Place?.Victims ?? [])
                follower.Distrust(victim.Path);
        }
    }
}
