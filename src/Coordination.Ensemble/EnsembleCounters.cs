namespace Coordination.Ensemble;

/// <summary>
/// The counters of an ensemble. They are written inside its exclusion. Metrics read them from outside, and may be a
/// little behind.
/// </summary>
internal sealed class EnsembleCounters
{
    public long Reads { get; set; }

    /// <summary>The heartbeats among <see cref="Reads"/>.</summary>
    public long Pings { get; set; }

    public long Commands { get; set; }

    public long Events { get; set; }

    public long ExpiredSessions { get; set; }

    public long RefusedConnections { get; set; }

    public long FailedAuthentications { get; set; }

    public long Pauses { get; set; }
}
