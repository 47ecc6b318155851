using System.Diagnostics.CodeAnalysis;

namespace Coordination.Watches;

/// <summary>
/// The armed one-shot watches, by path and kind, as servers keep them. Adding or removing one costs the same, however
/// many there are on its path.
/// </summary>
internal sealed class OneShotTable
{
    private readonly Dictionary<(string Path, bool IsChild), List<OneShotArming>> _armed = [];

    // The reads of these are unanswered. The server may have armed them, so it must not remove its watch yet.
    private readonly Dictionary<(string Path, bool IsChild), List<OneShotArming>> _asked = [];

    public IEnumerable<OneShotArming> All => _armed.Values.SelectMany(static armings => armings);

    public void Add(OneShotArming arming) => Add(_armed, arming);

    public bool Remove(OneShotArming arming) => Remove(_armed, arming);

    public bool Contains(OneShotArming arming) => TryFind(_armed, arming, out _);

    /// <summary>The watches that are armed at a path.</summary>
    public IEnumerable<OneShotArming> At(ZPath path) =>
    [
        .. _armed.GetValueOrDefault((path.Value, IsChild: false)) ?? [],
        .. _armed.GetValueOrDefault((path.Value, IsChild: true)) ?? [],
    ];

    /// <summary>A read was sent that arms the watch.</summary>
    public void Ask(OneShotArming arming) => Add(_asked, arming);

    /// <summary>That read is answered, or the watch is not wanted any more.</summary>
    public void EndAsking(OneShotArming arming) => Remove(_asked, arming);

    /// <summary>Whether any watch of this kind is wanted at the path.</summary>
    public bool Has(ZPath path, bool isChild) =>
        _armed.ContainsKey((path.Value, isChild)) || _asked.ContainsKey((path.Value, isChild));

    public bool Has(ZPath path) => Has(path, isChild: false) || Has(path, isChild: true);

    /// <summary>Removes the watches that a change fires, and fires them. False if there are none.</summary>
    /// <param name="path">The path of the change, as the ensemble names it.</param>
    /// <param name="change">The event for their holders.</param>
    public bool TryFire(ZPath path, WatchEvent change)
    {
        int before = _armed.Count;
        if (before == 0)
            return false;
        bool isOfChildren = change.Type == WatchEventType.NodeChildrenChanged;
        if (!isOfChildren)
            Fire((path.Value, IsChild: false), change);
        if (isOfChildren || change.Type == WatchEventType.NodeDeleted)
            Fire((path.Value, IsChild: true), change);
        return _armed.Count < before;
    }

    /// <summary>Removes all armed watches.</summary>
    public List<OneShotArming> TakeAll()
    {
        List<OneShotArming> all = [.. All];
        _armed.Clear();
        foreach (OneShotArming arming in all)
            arming.Index = OneShotArming.Nowhere;
        return all;
    }

    private void Fire((string Path, bool IsChild) where, WatchEvent change)
    {
        if (!_armed.Remove(where, out List<OneShotArming>? fired))
            return;
        foreach (OneShotArming arming in fired)
            arming.Index = OneShotArming.Nowhere;
        foreach (OneShotArming arming in fired)
            arming.Watch.TryFire(change);
    }

    private static void Add(Dictionary<(string Path, bool IsChild), List<OneShotArming>> to, OneShotArming arming)
    {
        if (!to.TryGetValue((arming.Path.Value, arming.IsChild), out List<OneShotArming>? armings))
            to[(arming.Path.Value, arming.IsChild)] = armings = [];
        arming.Index = armings.Count;
        armings.Add(arming);
    }

    // The last watch in the list takes the free place.
    private static bool Remove(Dictionary<(string Path, bool IsChild), List<OneShotArming>> from, OneShotArming arming)
    {
        if (!TryFind(from, arming, out List<OneShotArming>? armings))
            return false;
        armings[arming.Index] = armings[^1];
        armings[arming.Index].Index = arming.Index;
        armings.RemoveAt(armings.Count - 1);
        arming.Index = OneShotArming.Nowhere;
        if (armings.Count == 0)
            from.Remove((arming.Path.Value, arming.IsChild));
        return true;
    }

    private static bool TryFind(
        Dictionary<(string Path, bool IsChild), List<OneShotArming>> table,
        OneShotArming arming,
        [NotNullWhen(true)] out List<OneShotArming>? armings) =>
        table.TryGetValue((arming.Path.Value, arming.IsChild), out armings)
        && (uint)arming.Index < (uint)armings.Count && armings[arming.Index] == arming;
}
