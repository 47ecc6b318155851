namespace Coordination.Ensemble.Watches;

/// <summary>
/// Limits how many passes over the change log run at a time. Returning clients wait for one in the order in which they
/// came. If thousands took turns, all would be done only at the end. Their clients would have given up by then, and
/// start again. Guarded by the ensemble's exclusion.
/// </summary>
internal sealed class CatchUpThrottle(ServingState state)
{
    /// <summary>
    /// The most waiting clients that share a pass. A pass takes milliseconds, so one for each client would cost
    /// thousands their sessions. But each member keeps its events in memory until the pass ends.
    /// </summary>
    public const int LargestGroup = 64;

    private readonly Queue<WatchCatchUp> _waiting = new(); // Empty while there is room for one more pass.
    private int _running;

    /// <summary>Begins a pass for a client, or lets it wait for <see cref="TakeNext"/>.</summary>
    public void Add(WatchCatchUp catchUp)
    {
        if (_running == state.Options.CaughtUpAtOnce)
        {
            _waiting.Enqueue(catchUp);
            return;
        }

        _running++;
        state.PostLater(state.Deliveries, new CatchUpGroup(state, [catchUp]));
    }

    /// <summary>A pass is over. Returns the group of the next one; null for none.</summary>
    public CatchUpGroup? TakeNext()
    {
        var members = new List<WatchCatchUp>();
        while (members.Count < LargestGroup && _waiting.TryDequeue(out WatchCatchUp? next))
        {
            if (next.IsAwaited)
                members.Add(next);
        }

        if (members.Count > 0)
            return new CatchUpGroup(state, members);
        _running--;
        return null;
    }
}
