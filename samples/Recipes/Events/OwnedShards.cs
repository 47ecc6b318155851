namespace Coordination.Samples.Recipes.Events;

/// <summary>
/// The shards of this process, written at every change. A lost shard is written as released before any other change.
/// </summary>
internal sealed class OwnedShards(EventWriter events, TimeProvider clock, bool tellsRenewals)
{
    private readonly SortedDictionary<int, ILease> _owned = [];
    private int[] _told = [];
    private long _toldUntil;

    public void Add(int shard, ILease lease)
    {
        using (events.Reserve())
        {
            _owned[shard] = lease;
            Tell();
        }
    }

    public void Remove(int shard)
    {
        using (events.Reserve())
        {
            _owned.Remove(shard);
            Tell();
        }
    }

    /// <summary>Writes a loss if there is one, and a renewal if asked to.</summary>
    public void Look()
    {
        using (events.Reserve())
            Tell();
    }

    // The times are taken before the leases are checked. So a line is true wherever the process is paused.
    private void Tell()
    {
        double now;
        long validUntil;
        do
        {
            now = EventWriter.Now;
            validUntil = _owned.Count == 0 ? 0 : _owned.Values.Min(static lease => lease.ValidUntil);
        }
        while (TryRemoveLost());

        if (_told.Except(_owned.Keys).ToArray() is { Length: > 0 } released)
            events.WriteAt(now, new RecipeEvent { Event = "released", Shards = released });
        if (!_told.SequenceEqual(_owned.Keys))
            TellOwned("owned", now, validUntil);
        else if (tellsRenewals && validUntil > _toldUntil)
            TellOwned("held", now, validUntil);
    }

    private bool TryRemoveLost()
    {
        int[] lost = [.. _owned.Where(static entry => !entry.Value.IsHeld).Select(static entry => entry.Key)];
        foreach (int shard in lost)
            _owned.Remove(shard);
        return lost.Length > 0;
    }

    private void TellOwned(string what, double now, long validUntil)
    {
        (_told, _toldUntil) = ([.. _owned.Keys], validUntil);
        events.WriteAt(now, new RecipeEvent
        {
            Event = what,
            Shards = _told,
            Tokens = [.. _owned.Values.Select(static lease => lease.FencingToken)],
            Until = _owned.Count == 0 || !tellsRenewals ? null : EventWriter.TimeOf(validUntil, clock),
        });
    }
}
