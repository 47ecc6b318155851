using Coordination.Work;

namespace Coordination.Recipes.WaitingLine;

/// <summary>One-shot watches for one wait, which ends when the first of them fires. Dispose it to give up the others.
/// </summary>
internal sealed class WatchSet(ICoordinationClient client) : IDisposable
{
    // A contender that is woken looks again, so a longer wait consists of several.
    private static readonly TimeSpan LongestWait = TimeSpan.FromDays(1);

    /// <summary>
    /// The time after which watched znodes are read again. If a person takes away the right to read a znode and then
    /// deletes it, no server tells of the deletion (CVE-2024-23944).
    /// </summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(1);

    private static readonly WatchEvent TimeIsUp = new(WatchEventType.None, ZPath.Root);

    private List<OneShotWatch>? _watches; // Most looks find no contender to wait for.
    private List<(ZPath Path, Zxid Created)>? _present;
    private ITimer? _timer;

    /// <summary>Watches a znode. False if there is none.</summary>
    public async ValueTask<bool> ArmAsync(ZPath path, CancellationToken cancellationToken) =>
        await SeeAsync(path, cancellationToken).ConfigureAwait(false) is not null;

    /// <summary>Watches a znode and returns its stat; null if there is none.</summary>
    public async ValueTask<Stat?> SeeAsync(ZPath path, CancellationToken cancellationToken)
    {
        var options = new ReadOptions { Watch = Add() };
        Stat? stat = await client.ExistsAsync(path, options, cancellationToken).ConfigureAwait(false);
        if (stat is { } found)
            LookAgainAt(path, found.Czxid);
        return stat;
    }

    /// <summary>
    /// Watches all of the znodes that a contender waits for; null if one of them is gone already, so that another look
    /// is needed.
    /// </summary>
    public async ValueTask<Turn?> ArmAllAsync(
        ZPath parent, IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        foreach (string name in names)
        {
            if (!await ArmAsync(parent / name, cancellationToken).ConfigureAwait(false))
                return null;
        }

        return Turn.Waits;
    }

    /// <summary>Lists a znode's children and watches them; null if there is no znode.</summary>
    public async ValueTask<ZChildren?> ListAsync(ZPath path, CancellationToken cancellationToken)
    {
        try
        {
            var options = new ReadOptions { Watch = Add() };
            return await client.GetChildrenAsync(path, options, cancellationToken).ConfigureAwait(false);
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return null;
        }
    }

    /// <summary>Ends the wait after a time, even if no watch has fired.</summary>
    public void FireAfter(TimeSpan time) => FireAfter(time, Add());

    /// <summary>
    /// Ends the wait after a time by firing the watch that was armed last. This costs only a timer: a client may have
    /// thousands of such waits.
    /// </summary>
    public void FireLastAfter(TimeSpan time) =>
        FireAfter(time, _watches is { Count: > 0 } armed ? armed[^1] : Add());

    private void FireAfter(TimeSpan time, OneShotWatch watch)
    {
        _timer = client.TimeProvider.CreateOwnTimer(
            // Not null: it is the state handed over.
            static state => ((OneShotWatch)state!).TryFire(TimeIsUp),
            watch, TimeSpan.FromTicks(Math.Clamp(time.Ticks, 0, LongestWait.Ticks)), Timeout.InfiniteTimeSpan);
    }

    /// <summary>Reads a znode and watches it; null if there is none.</summary>
    public ValueTask<ZNode?> ReadAsync(ZPath path, CancellationToken cancellationToken) =>
        client.TryGetAsync(path, new ReadOptions { Watch = Add() }, cancellationToken);

    /// <summary>Has a znode that was read looked at again after each silence, because the wait is for its deletion.
    /// </summary>
    /// <param name="path">The znode.</param>
    /// <param name="created">Its czxid. Another one under the same name means that it was deleted.</param>
    public void LookAgainAt(ZPath path, Zxid created) => (_present ??= []).Add((path, created));

    /// <summary>
    /// Waits until a watch fires, or until a watched znode turns out to be gone.
    /// </summary>
    /// <returns>The event, if there is only one watch; else null.</returns>
    public async ValueTask<WatchEvent?> FiredAsync(CancellationToken cancellationToken)
    {
        Task<WatchEvent?> fired = FirstAsync(cancellationToken).AsTask();
        while (_present is not null && !fired.IsCompleted)
        {
            using var silence = new OneShotWatch(client.TimeProvider);
            using ITimer timer = client.TimeProvider.CreateOwnTimer(
                // Not null: it is the state handed over.
                static state => ((OneShotWatch)state!).TryFire(TimeIsUp), silence, LongestSilence,
                Timeout.InfiniteTimeSpan);
            Task silent = silence.FiredAsync(CancellationToken.None).AsTask();
            await Task.WhenAny(fired, silent).ConfigureAwait(false);
            EndQuietly(silence);
            if (!fired.IsCompleted && await IsAnyGoneAsync(_present, cancellationToken).ConfigureAwait(false))
                return null;
        }

        try
        {
            return await fired.ConfigureAwait(false);
        }
        catch (RequestRejectedException busy) when (PassingRefusal.IsOfCall(busy))
        {
            return null; // A busy server has not armed the watch again after a reconnect. The next look does.
        }
    }

    private async ValueTask<bool> IsAnyGoneAsync(
        List<(ZPath Path, Zxid Created)> znodes, CancellationToken cancellationToken)
    {
        foreach ((ZPath path, Zxid created) in znodes)
        {
            try
            {
                Stat? found = await client.ExistsAsync(path, null, cancellationToken).ConfigureAwait(false);
                if (found?.Czxid != created)
                    return true;
            }
            catch (Exception refused) when (refused is RequestRejectedException or OutcomeUnknownException)
            {
                // The znode is hidden, or the server is busy or has failed. It is asked again after the next silence.
            }
        }

        return false;
    }

    private async ValueTask<WatchEvent?> FirstAsync(CancellationToken cancellationToken)
    {
        List<OneShotWatch> watches = _watches ?? [];
        if (watches.Count == 1)
            return await watches[0].FiredAsync(cancellationToken).ConfigureAwait(false);

        Task[] fired = [.. watches.Select(watch => watch.FiredAsync(cancellationToken).AsTask())];
        Task first = await Task.WhenAny(fired).ConfigureAwait(false);
        watches.ForEach(EndQuietly);
        await first.ConfigureAwait(false);
        return null;
    }

    // Disposing would cancel the task that waits for the watch, and so throw an exception at each hand-over.
    private static void EndQuietly(OneShotWatch watch) => watch.TryFire(TimeIsUp);

    public void Dispose()
    {
        _timer?.Dispose();
        if (_watches is null)
            return;
        foreach (OneShotWatch watch in _watches)
            watch.Dispose();
    }

    private OneShotWatch Add()
    {
        var watch = new OneShotWatch(client.TimeProvider);
        (_watches ??= []).Add(watch);
        return watch;
    }
}
