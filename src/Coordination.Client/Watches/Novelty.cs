namespace Coordination.Watches;

/// <summary>Whether an event is new, if a replay may repeat the events of its change.</summary>
internal enum Novelty
{
    /// <summary>The change has had no such event.</summary>
    New,

    /// <summary>A replay has begun: no transaction has this event after the earlier ones.</summary>
    Repeated,

    /// <summary>Either a replay has begun, or the transaction does the same to a znode twice.</summary>
    Doubtful,
}
