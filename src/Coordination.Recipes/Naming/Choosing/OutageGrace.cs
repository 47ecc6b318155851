namespace Coordination.Recipes.Naming.Choosing;

/// <summary>
/// Keeps instances that vanish in an outage. An outage that cuts off the resolver often cuts off the
/// instances, too. Their sessions end, but most of them live, and register again as soon as they are connected. So for
/// a while after an outage, an instance that has vanished is chosen as before, until it is back.
/// </summary>
internal sealed class OutageGrace
{
    // By default clients wait for up to 5 s between two attempts to reconnect.
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(10);

    // The restart of a server cuts its clients off for a shorter time, which ends no session.
    private static readonly TimeSpan ShortestOutage = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, ServiceInstance> _missing = new(StringComparer.Ordinal);

    // The ids that have registered since the outage. It has not ended their sessions, so they leave at once.
    private readonly HashSet<string> _back = new(StringComparer.Ordinal);
    private TimeSpan? _cutOffSince;
    private TimeSpan _end = TimeSpan.MinValue;

    /// <summary>The instances that have vanished and are still chosen.</summary>
    public IReadOnlyCollection<ServiceInstance> Missing => _missing.Values;

    /// <summary>The time for the next <see cref="EndIfDue"/>; null in an outage, or if none is missing.</summary>
    public TimeSpan? DueAt => _missing.Count > 0 && _cutOffSince is null ? _end : null;

    /// <summary>Takes a new connection state of the resolver's client.</summary>
    public void Note(ConnectionState state, TimeSpan time)
    {
        if (state is ConnectionState.Suspended or ConnectionState.Lost)
        {
            _cutOffSince ??= time;
            _back.Clear();
        }

        if (state != ConnectionState.Connected || _cutOffSince is not { } since)
            return;
        _cutOffSince = null;
        if (time - since >= ShortestOutage)
            _end = time + Length;
    }

    /// <summary>Takes an instance that has come, gone or changed; null for no instance.</summary>
    /// <returns>The change among the instances that are chosen; null if the instance has gone and is kept.</returns>
    public (ServiceInstance? Old, ServiceInstance? Now)? Change(
        ServiceInstance? old, ServiceInstance? now, TimeSpan time)
    {
        if (old is not null && now is null && !_back.Remove(old.Id) && IsOn(time))
        {
            _missing.Add(old.Id, old);
            return null;
        }

        if (now is not null && now.FencingToken != old?.FencingToken && _cutOffSince is null && IsOn(time))
            _back.Add(now.Id);
        if (old is null && now is not null && _missing.Remove(now.Id, out ServiceInstance? missing))
            old = missing;
        return (old, now);
    }

    /// <summary>Gives up the instances that have not come back in time, and returns them.</summary>
    public ServiceInstance[] EndIfDue(TimeSpan time)
    {
        if (_missing.Count == 0 || IsOn(time))
            return [];
        ServiceInstance[] gone = [.. _missing.Values];
        _missing.Clear();
        return gone;
    }

    private bool IsOn(TimeSpan time) => _cutOffSince is not null || time < _end;
}
