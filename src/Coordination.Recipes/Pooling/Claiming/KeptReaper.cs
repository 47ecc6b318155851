using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Ends the slices that were kept beyond a session and whose time is over. That is so when nobody has written the znode
/// for that time while this process was looking. So it does not matter what time any clock shows. An outage does not
/// count, since nobody can take a slice over during it. A slice ends earlier if its host has left the pool.
/// </summary>
internal sealed class KeptReaper(ICoordinationClient client)
{
    /// <summary>
    /// How long a claim that waits for room stays without a write. After that its process counts as dead.
    /// </summary>
    public static readonly TimeSpan Waiting = TimeSpan.FromHours(1);

    // The clock of the process that keeps the slice may be slower.
    private const int GracePart = 10;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    // Looking for them costs time for each, and they are not over to the second.
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    // Claims wait meanwhile. A process that has died may have left thousands.
    private const int MostAtOnce = 500;

    private readonly ConnectedClock _clock = new(client);

    // These wait for their time although the book lacks their host: this process cannot see it, or cannot delete them.
    private readonly HashSet<ZPath> _spared = [];
    private Dictionary<ZPath, (Zxid ChangedAt, TimeSpan Since)> _seen = [];
    private TimeSpan? _lookedAt;
    private Task? _counting;

    /// <summary>Completes when the reaper no longer follows the connection.</summary>
    public Task Ended => _counting ?? Task.CompletedTask;

    /// <summary>Ends them, and removes them from the book.</summary>
    /// <param name="book">The book.</param>
    /// <param name="follower">Reads again what was not answered.</param>
    /// <param name="cancellationToken">Stops the reaper for good.</param>
    public async ValueTask ReapAsync(PoolBook book, PoolFollower follower, CancellationToken cancellationToken)
    {
        if (book.Kept.Count == 0 || (_lookedAt is { } before && _clock.Read() - before < Rest))
            return;
        _counting ??= _clock.RunAsync(cancellationToken);
        TimeSpan now = _clock.Read();
        _lookedAt = now;
        _seen = book.Kept.ToDictionary(
            static slice => slice.Path,
            slice => _seen.TryGetValue(slice.Path, out (Zxid ChangedAt, TimeSpan Since) seen)
                && seen.ChangedAt == slice.ChangedAt ? seen : (slice.ChangedAt, now));
        if (_spared.Count > 0)
            _spared.IntersectWith(book.Kept.Where(slice => LacksHost(book, slice)).Select(static slice => slice.Path));
        List<SliceEntry> hostless =
            await FindHostlessAsync(book, follower.Settled, cancellationToken).ConfigureAwait(false);
        IEnumerable<SliceEntry> expired = book.Kept.Where(slice => now - _seen[slice.Path].Since > TimeOf(slice));
        SliceEntry[] over = [.. expired.Union(hostless).Take(MostAtOnce)];
        CoordinationException?[] failures = await Task.WhenAll(
            over.Select(slice => TryDeleteAsync(slice, cancellationToken))).ConfigureAwait(false);
        foreach ((SliceEntry slice, CoordinationException? failure) in over.Zip(failures))
        {
            if (failure is null)
                book.Put(slice.Path, slice: null);
            else
                follower.Distrust(slice.Path); // Its keeper has written it, or the answer was lost.
            // Those that this process may not delete must not take the turn of the others.
            if (failure is RequestRejectedException { Code: ErrorCode.NoAuth })
            {
                _seen[slice.Path] = (slice.ChangedAt, now);
                _spared.Add(slice.Path);
            }
        }
    }

    /// <summary>
    /// Finds slices of hosts that have left. Such a host never returns: the next one of its name has another zxid. The
    /// book also lacks a host that is too new, or that this process has no right to read, so the server is asked too.
    /// </summary>
    private async ValueTask<List<SliceEntry>> FindHostlessAsync(
        PoolBook book, Zxid settled, CancellationToken cancellationToken)
    {
        SliceEntry[] suspects =
        [
            .. book.Kept.Where(slice => slice.Record.HostSince <= settled.Value && LacksHost(book, slice)
                && !_spared.Contains(slice.Path)).Take(MostAtOnce),
        ];
        bool?[] areGone = await Task.WhenAll(suspects.Select(slice => IsHostGoneAsync(book, slice, cancellationToken)))
            .ConfigureAwait(false);
        _spared.UnionWith(suspects.Where((_, i) => areGone[i] == false).Select(static slice => slice.Path));
        return [.. suspects.Where((_, i) => areGone[i] == true)];
    }

    private static bool LacksHost(PoolBook book, SliceEntry slice) =>
        slice.Record.Host is { } host && book.FindHost(host)?.Counts(slice) != true;

    // Null if the server is busy or has failed. The next look asks again.
    private async Task<bool?> IsHostGoneAsync(PoolBook book, SliceEntry slice, CancellationToken stop)
    {
        try
        {
            return await HostEnd.IsGoneAsync(client, book.Paths, slice.Record, stop).ConfigureAwait(false);
        }
        catch (CoordinationException)
        {
            return null;
        }
    }

    /// <summary>Returns why a slice could not be deleted; null if it was.</summary>
    private async Task<CoordinationException?> TryDeleteAsync(SliceEntry slice, CancellationToken cancellationToken)
    {
        try
        {
            await client.DeleteAsync(slice.Path, slice.Version, options: null, cancellationToken).ConfigureAwait(false);
            return null;
        }
        catch (CoordinationException failure)
        {
            return failure;
        }
    }

    private static TimeSpan TimeOf(SliceEntry slice)
    {
        var kept = TimeSpan.FromMilliseconds(slice.Record.KeepMs ?? 0);
        return slice.Record.Host is null && kept < Waiting ? Waiting : kept + (kept / GracePart) + Grace;
    }
}
