namespace Coordination.Ensemble.Watches;

/// <summary>
/// Limits the events that wait for many clients together. One command can fire 100,000 events for each of a thousand
/// watchers. They would take gigabytes, and their delivery would outlast the sessions.
/// </summary>
/// <param name="most">The number of events beyond which a client has only its <see cref="Reserve"/>.</param>
internal sealed class EventBudget(int most)
{
    /// <summary>The events that may always wait for a client, so that it does not suffer for the others.</summary>
    public const int Reserve = 1_000;

    public int Most => most;

    /// <summary>The events that wait.</summary>
    public long Used { get; set; }

    /// <summary>The last change with events that did not fit. Its replay would be the same flood again.</summary>
    public Zxid ExceededAt { get; set; }

    /// <summary>Whether more events may wait for a client.</summary>
    /// <param name="own">The events that wait for it already.</param>
    /// <param name="more">The number of new events.</param>
    public bool Allows(int own, int more) => Used + more <= most || own + more <= Reserve;
}
