using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Choosing;
using Coordination.Recipes.Pooling.Records;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// The hosts, tenants and claims that this process may not write. They are put aside for a while, so that no other
/// claim waits for them. Only the loop of the desk uses this.
/// </summary>
internal sealed partial class RefusedWrites(ICoordinationClient client, OpenClaims claims, ILogger logger)
{
    // Only a person can grant the right, and each attempt costs a transaction.
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(5);

    private readonly HashSet<ZPath> _refused = [];
    private long _triedAt;

    /// <summary>
    /// Puts aside what needs a znode. New slices go to other hosts. Callers of this process that need the znode get the
    /// refusal. If the round had room for a waiting claim of such a tenant, the next round refuses all waiting claims
    /// of that tenant.
    /// </summary>
    /// <param name="book">The book, after the round was taken back.</param>
    /// <param name="round">The round that was refused.</param>
    /// <param name="path">The znode that may not be written.</param>
    /// <param name="refusal">The refusal.</param>
    /// <returns>False if nothing would be left: this process cannot use the pool.</returns>
    public bool TryPutAside(PoolBook book, AllotmentRound round, ZPath path, RequestRejectedException refusal)
    {
        Account? account = FindAccount(book, path);
        Allotment[] affected = [.. round.Written.Where(one => Needs(one, account, path))];
        if (affected.Length == 0)
            return false;
        if (account is not null)
        {
            account.IsBarred = true;
            if (!IsAnyLeft(book, account))
                return false;
            Note(path, refusal);
        }

        foreach (Wish wish in affected.Select(static one => one.Wish))
        {
            if (account is HostAccount && wish.Slice.Record.Host is null)
                continue; // It can have another host.
            if (wish.IsDirect)
                claims.Fail(wish.Path, refusal);
            else if (account is not TenantAccount && book.FindSlice(wish.Path) is { } waiting)
                PutAside(waiting, refusal);
        }

        if (account is TenantAccount tenant && affected.Any(static one => !one.Wish.IsOnce))
            DenyWaiting(book, tenant);
        return true;
    }

    /// <summary>Tries everything again from time to time: the right may have been granted.</summary>
    public void Retry(PoolBook book)
    {
        if (_refused.Count == 0 || client.TimeProvider.GetElapsedTime(_triedAt) < Pause)
            return;
        _triedAt = client.TimeProvider.GetTimestamp();
        _refused.RemoveWhere(path => !TryLift(book, path));
        book.HasFreed = true;
    }

    private static bool Needs(Allotment one, Account? account, ZPath path) => account is null
        ? one.Wish.Path == path || one.Place?.Victims.Any(victim => victim.Path == path) == true
        : one.Place?.Host == account || one.Tenant == account;

    // Otherwise the next of them would get the same room, and each would cost a failed transaction.
    private static void DenyWaiting(PoolBook book, TenantAccount tenant)
    {
        foreach (SliceEntry ask in book.Asks)
        {
            if (ask.Record.Tenant == tenant.Name && ask.Record.Ask?.Now != true && !ask.IsBarred)
                (ask.IsDenied, ask.IsTried) = (true, false);
        }
    }

    private static bool IsAnyLeft(PoolBook book, Account account) => account is HostAccount
        ? book.Hosts.Any(static host => host is { IsOpen: true, IsBarred: false })
        : book.Tenants.Any(static tenant => tenant is { Exists: true, IsBarred: false });

    private static Account? FindAccount(PoolBook book, ZPath path)
    {
        (PoolPart part, string name) = book.Paths.Find(path);
        return part switch
        {
            PoolPart.Host or PoolPart.Offer => book.FindHost(name),
            PoolPart.Tenant or PoolPart.Quota => book.FindTenant(name),
            _ => null,
        };
    }

    /// <summary>Lets a znode be tried again. False if it has gone.</summary>
    private static bool TryLift(PoolBook book, ZPath path)
    {
        if (book.FindSlice(path) is { } slice)
            slice.IsBarred = false;
        else if (FindAccount(book, path) is { } account)
            account.IsBarred = false;
        else
            return false;
        return true;
    }

    private void PutAside(SliceEntry waiting, RequestRejectedException refusal)
    {
        (waiting.IsBarred, waiting.IsDenied) = (true, false);
        Note(waiting.Path, refusal);
    }

    private void Note(ZPath path, RequestRejectedException refusal)
    {
        if (_refused.Count == 0)
            _triedAt = client.TimeProvider.GetTimestamp();
        if (_refused.Add(path))
            Log.PutAside(logger, path, LoggedReason.Of(refusal));
    }
}
