using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Queues;

/// <summary>
/// A listing that one take hands on to the next, so that a single worker drains a queue without listing it for each
/// item. It is used only if a new listing would lead to the same item. One take at a time owns it.
/// </summary>
/// <remarks>
/// The sequence number of a place in line counts all znodes that were ever created below the queue. So it tells without
/// a request that nothing was put, retried or taken by others, and that no worker has entered the line. It does not
/// tell of deletions. A deleted item is noticed when it is read. But an item that comes back would be missed, so no
/// item may be in hand.
/// </remarks>
/// <param name="children">The names below the queue.</param>
/// <param name="last">The claim that has taken an item from this listing.</param>
internal sealed class Backlog(IReadOnlyList<string> children, ItemClaim last)
{
    /// <summary>A take creates its place in line, and the znode that shows that the item is in hand.</summary>
    private const int CreatesPerTake = 2;

    // Made at the first use: in a busy queue most listings are never used again.
    private PriorityQueue<ItemName, (int Priority, long Number)>? _due;
    private long _nextDueMs = long.MaxValue;

    /// <summary>The claim that has taken the last item.</summary>
    public ItemClaim Last { get; set; } = last;

    /// <summary>Removes and returns the next item; null if only a new listing can tell.</summary>
    /// <param name="mine">A place that has just entered the line.</param>
    /// <param name="nowMs">The time, in milliseconds since the Unix epoch.</param>
    public ItemName? Next(Contender mine, long nowMs)
    {
        if (!Last.IsRemoved || unchecked(SequenceOf(mine.Name) - SequenceOf(Last.Place.Name)) != CreatesPerTake)
            return null;
        _due ??= children.Any(IsOfOtherWorker) ? new() : OrderDue(nowMs);
        if (nowMs >= _nextDueMs || !_due.TryDequeue(out ItemName item, out _))
            return null;
        return item.DueMs <= nowMs ? item : null; // The clock may have been set back.
    }

    /// <summary>
    /// Whether an item is the znode that was listed. If not, the queue may be a new one, with new sequence numbers.
    /// </summary>
    public bool WasListed(ZNode item) => item.Stat.Czxid < Last.Place.Stat.Czxid;

    private static int? SequenceOf(string name) =>
        ContenderName.TryParse(name, [TakeRule.Label], out ContenderName place) ? place.Sequence : null;

    private bool IsOfOtherWorker(string name) =>
        ItemName.TryParseHeld(name, out _) || (SequenceOf(name) is not null && name != Last.Place.Name);

    private PriorityQueue<ItemName, (int, long)> OrderDue(long nowMs)
    {
        var due = new PriorityQueue<ItemName, (int, long)>(children.Count);
        foreach (string child in children)
        {
            if (!ItemName.TryParseItem(child, out ItemName item) || item == Last.Name)
                continue;
            if (item.DueMs > nowMs)
                _nextDueMs = Math.Min(_nextDueMs, item.DueMs);
            else
                due.Enqueue(item, (item.Priority, item.Number));
        }

        return due;
    }
}
