using Coordination.Tree.Commands;

namespace Coordination.Testing;

/// <summary>The records of a simulation that its checks use.</summary>
internal sealed class SimulationRecord(Func<TimeSpan> now, ProcessTable processes, int driftPpm)
{
    /// <summary>Work that fails again and again has the same exception each time. Each one keeps its stack.</summary>
    private const int MostCaught = 100;

    public TimeSpan Now => now();

    public History History { get; } = new(now);

    public WireHistory Wire { get; } = new(now);

    public List<Expiry> Expiries { get; } = [];

    /// <summary>The places that recipes held, in the order in which they were granted.</summary>
    public List<HeldPlace> HeldPlaces { get; } = [];

    /// <summary>The last exceptions of work in the background, oldest first.</summary>
    public Queue<CaughtException> Caught { get; } = new();

    /// <summary>The HTTP requests between processes, in the order in which they were sent.</summary>
    public List<HttpExchange> Requests { get; } = [];

    /// <summary>The place of each command in the order of <see cref="History"/>.</summary>
    public List<long> Places { get; } = [];

    /// <summary>The virtual time at which each command was ordered.</summary>
    public List<TimeSpan> OrderedAt { get; } = [];

    public int DriftPpm => driftPpm;

    public SimulatedEnsemble? Ensemble { get; set; }

    /// <summary>Records a command that has just been ordered.</summary>
    public void Add(in Command ordered)
    {
        if (ordered.Body is ExpireSessionRequest { Session: var session })
            Expiries.Add(new Expiry(session, Now, OrderedAt.Count, processes.FindBeliever(session)?.Name));
        OrderedAt.Add(Now);
        Places.Add(History.NextPlace);
    }

    public void AddCaught(string process, Exception error)
    {
        if (Caught.Any(known => known.Error == error && known.Process == process))
            return;
        if (Caught.Count == MostCaught)
            Caught.Dequeue();
        Caught.Enqueue(new CaughtException(Now, process, error));
    }

    public bool IsAlive(string process) => processes.FindLiving(process) is not null;

    /// <summary>
    /// Whether neither the process nor the ensemble was paused since a time. False for a process with several clients,
    /// as its messages do not tell which client was served.
    /// </summary>
    public bool IsAwakeSince(string process, TimeSpan since) =>
        processes.FindLiving(process) is { HasOneClient: true } found
        && Math.Max(found.PausedUntilTicks, Ensemble?.PausedUntilTicks ?? 0) <= since.Ticks;
}
