namespace Coordination.Sessions;

/// <summary>
/// The ephemeral znodes that only show that a client is present. They stay if its leases have ended while the ensemble
/// still has the session. Two registrations may want the same znode, as when one replaces the other.
/// </summary>
internal sealed class KeptEphemerals
{
    // For each registration of a znode: how many sessions had been lost when it was made.
    private readonly Dictionary<ZPath, List<int>> _wanted = [];
    private int _losses;

    public bool IsEmpty => _wanted.Count == 0;

    /// <summary>Counts removals.</summary>
    public int Version { get; private set; }

    /// <summary>
    /// Whether a znode of the lost session stays. It does not if it was registered only after the loss: then it is left
    /// over from a registration that has ended, and nobody else would delete it.
    /// </summary>
    public bool Keeps(ZPath path) =>
        _wanted.TryGetValue(path, out List<int>? all) && all.Exists(since => since < _losses);

    /// <summary>The session is lost.</summary>
    public void Lose() => _losses++;

    /// <summary>Registers a znode. Returns what <see cref="Remove"/> takes.</summary>
    public int Add(ZPath path)
    {
        if (!_wanted.TryGetValue(path, out List<int>? all))
            _wanted.Add(path, all = []);
        all.Add(_losses);
        return _losses;
    }

    public void Remove(ZPath path, int since)
    {
        if (!_wanted.TryGetValue(path, out List<int>? all) || !all.Remove(since))
            return;
        Version++;
        if (all.Count == 0)
            _wanted.Remove(path);
    }
}
