using System.Text;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Election;

/// <summary>Writes the grant for the next candidate and leaves the line, in one transaction.</summary>
internal sealed class HandOver(ICoordinationClient client, ZPath election, Contender leader)
{
    /// <summary>Whether the outcome of an attempt was unknown.</summary>
    public bool MayBeDone { get; private set; }

    /// <summary>Hands the leadership over; false if there is nobody to take it, or if it was lost.</summary>
    public async ValueTask<bool> RunAsync(CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, leader.Session.OwnLost());
        while (true)
        {
            try
            {
                if (await TryAsync(either.Token).ConfigureAwait(false) is { } isHandedOver)
                    return isHandedOver;
            }
            catch (RequestRejectedException changed) when (changed.Code is ErrorCode.NoNode or ErrorCode.BadVersion)
            {
                // The successor has left meanwhile, or another write has changed the grant. The next look shows which.
            }
            catch (RequestRejectedException busy) when (PassingRefusal.IsOfCall(busy))
            {
                await PassingRefusal.PassAsync(client, either.Token).ConfigureAwait(false);
            }
            catch (OutcomeUnknownException unknown)
            {
                MayBeDone = true; // The next look at the grant tells.
                await PassingRefusal.PassFailureAsync(client, unknown, either.Token).ConfigureAwait(false);
            }
            catch (SessionExpiredException)
            {
                return false;
            }
            catch (OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
                return false; // The session is lost, and the leadership with it.
            }
        }
    }

    /// <summary>Wakes the candidate that the grant names, after a person has written the grant by hand.</summary>
    public async ValueTask WakeNamedAsync()
    {
        CancellationToken lost = leader.Session.OwnLost();
        try
        {
            if (await ReadGrantAsync(lost).ConfigureAwait(false) is ({ } record, _)
                && record.Name != leader.Name
                && await client.TryGetAsync(election / record.Name, options: null, lost)
                    .ConfigureAwait(false) is { } named)
                await client.SetAsync(named.Path, named.Data, named.Stat.Version, options: null, lost)
                    .ConfigureAwait(false);
        }
        catch (Exception error) when (error is CoordinationException or OperationCanceledException)
        {
            // Then the candidate wakes when those before it leave.
        }
    }

    /// <summary>Tries once; null if the successor has left meanwhile.</summary>
    private async ValueTask<bool?> TryAsync(CancellationToken cancellationToken)
    {
        (GrantRecord? record, int version) = await ReadGrantAsync(cancellationToken).ConfigureAwait(false);
        if (record is null)
            return false; // The grant was deleted or overwritten. The next candidate takes it when this one has left.
        if (record.Value.Name != leader.Name)
            return true; // An earlier attempt has done it, and its answer was lost.
        ZChildren children = await client.GetChildrenAsync(election, options: null, cancellationToken)
            .ConfigureAwait(false);
        if (!children.Names.Contains(leader.Name) || Succession.Next(children.Names, leader.Name) is not { } next)
            return false;
        if (await client.TryGetAsync(election / next, options: null, cancellationToken).ConfigureAwait(false)
            is not { } successor)
            return null;

        // Writing the successor's znode wakes the successor, whatever else it watches.
        string id = Encoding.UTF8.GetString(successor.Data.Span);
        await client.Transaction()
            .Set(successor.Path, successor.Data)
            .Set(election, new GrantRecord(next, id).ToData(), version)
            .Delete(leader.Path)
            .CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
        return true;
    }

    private async ValueTask<(GrantRecord? Record, int Version)> ReadGrantAsync(CancellationToken cancellationToken)
    {
        ZNode? grant = await client.TryGetAsync(election, options: null, cancellationToken).ConfigureAwait(false);
        return grant is { } read ? (GrantRecord.Read(read.Data.Span), read.Stat.Version) : (null, 0);
    }
}
