namespace Coordination.Testing;

/// <summary>
/// A priority queue whose items stay in their places; only their numbers move. The collector is told of each reference
/// that moves, and a simulation takes one item from its queue in every step.
/// </summary>
internal sealed class SlottedQueue<TItem, TRank>
    where TItem : struct
    where TRank : struct
{
    private readonly PriorityQueue<int, TRank> _slots = new();
    private readonly List<TItem> _items = [];
    private readonly Stack<int> _free = [];

    public void Enqueue(in TItem item, TRank rank)
    {
        if (!_free.TryPop(out int slot))
        {
            slot = _items.Count;
            _items.Add(default);
        }

        _items[slot] = item;
        _slots.Enqueue(slot, rank);
    }

    public bool TryDequeue(out TItem item, out TRank rank)
    {
        item = default;
        if (!_slots.TryDequeue(out int slot, out rank))
            return false;
        (item, _items[slot]) = (_items[slot], default);
        _free.Push(slot);
        return true;
    }
}
