namespace Coordination.Tree.Znodes;

/// <summary>
/// The slots of containers and of znodes with a time to live, and the position of the current round through them. The
/// position is not part of the state, because it changes no result.
/// </summary>
internal sealed class ReapableIndex
{
    private readonly List<int> _slots = [];
    private readonly Dictionary<int, int> _places = [];

    // The number of positions that this round has left. It goes backwards, so a removal hides no slot from it.
    private int _left = int.MaxValue;

    public void Add(int slot)
    {
        _places.Add(slot, _slots.Count);
        _slots.Add(slot);
    }

    /// <summary>Removes a slot. The last slot takes its place.</summary>
    public void Remove(int slot)
    {
        _places.Remove(slot, out int place);
        int last = _slots[^1];
        _slots.RemoveAt(_slots.Count - 1);
        if (last == slot)
            return;

        _slots[place] = last;
        _places[last] = place;
    }

    /// <summary>Returns the next slot of the round. Returns false at the end, and then a new round begins.</summary>
    public bool TryNext(out int slot)
    {
        int place = Math.Min(_left, _slots.Count) - 1;
        bool found = place >= 0;
        slot = found ? _slots[place] : 0;
        _left = found ? place : int.MaxValue;
        return found;
    }
}
