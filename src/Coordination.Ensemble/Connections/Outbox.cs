using Coordination.Ensemble.Watches;
using Coordination.Internal;
using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// The items that wait for one connection. They are added inside the ensemble's exclusion. A batch that was taken
/// belongs to the one posted item that delivers it.
/// </summary>
/// <param name="budget">Counts the events of all outboxes.</param>
internal sealed class Outbox(EventBudget budget)
{
    /// <summary>An empty array that is longer than this is not kept.</summary>
    private const int KeptLength = 1_024;

    private OutboundItem[] _filling = [];
    private OutboundItem[] _batch = [];
    private int _next;
    private int _end;
    private int _events;

    /// <summary>How many items were not handed over yet.</summary>
    public int Waiting => Count + _end - _next;

    /// <summary>Bytes of the answers that wait.</summary>
    public long AnswerBytes { get; private set; }

    /// <summary>Bytes of the events that wait.</summary>
    public long EventBytes { get; private set; }

    /// <summary>Whether a delivery runs or is posted. Always true while there is something to deliver.</summary>
    public bool IsScheduled { get; set; }

    /// <summary>
    /// Whether the connection is in a chain of <see cref="WokenConnections"/>. Set inside the exclusion, cleared
    /// outside.
    /// </summary>
    public bool IsInChain { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Whether a delivery runs now.</summary>
    public bool IsDelivering { get; set; }

    /// <summary>
    /// Whether the delivery waits until the sink has room. Then <see cref="IsScheduled"/> is true too.
    /// </summary>
    public bool IsPaused { get; set; }

    /// <summary>How many items no batch has taken yet.</summary>
    private int Count { get; set; }

    /// <summary>Whether the budget of all outboxes allows more events in this one.</summary>
    public bool HasBudgetFor(int events) => budget.Allows(_events, events);

    public void Add(in OutboundItem item)
    {
        // If the heap is full, the item is not counted, and a place is left for the end of the connection.
        if (Count + 1 >= _filling.Length && (Count == _filling.Length || item.Body is not CloseReason))
            Array.Resize(ref _filling, Math.Max(2, 2 * _filling.Length));
        if (item.Body is WatchEvent)
            CountEvents(1, item.Bytes);
        else if (item.IsAnswer)
            AnswerBytes += item.Bytes;
        _filling[Count++] = item;
        if (PlantedBugs.IsOn(PlantedBugs.EventAfterAnswer) && Count > 1 && _filling[Count - 2].Body is WatchEvent)
            (_filling[Count - 1], _filling[Count - 2]) = (_filling[Count - 2], _filling[Count - 1]);
    }

    /// <summary>Takes the next items, at most <paramref name="most"/>. Empty if nothing waits.</summary>
    public Span<OutboundItem> TakeBatch(int most)
    {
        if (_next == _end)
        {
            if (_batch.Length > KeptLength)
                _batch = [];
            (_batch, _filling) = (_filling, _batch);
            (_next, _end, Count) = (0, Count, 0);
        }

        int taken = Math.Min(most, _end - _next);
        Span<OutboundItem> batch = _batch.AsSpan(_next, taken);
        _next += taken;
        return batch;
    }

    /// <summary>Puts the end of the last batch back, to be taken again.</summary>
    public void PutBack(int items) => _next -= items;

    /// <summary>Subtracts the items that were handed over.</summary>
    public void Account(in Delivered delivered)
    {
        AnswerBytes -= delivered.AnswerBytes;
        CountEvents(-delivered.Events, -delivered.EventBytes);
    }

    private void CountEvents(int events, long bytes)
    {
        _events += events;
        budget.Used += events;
        EventBytes += bytes;
    }
}
