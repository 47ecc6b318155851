using Coordination.Testing;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// Clients that hardly rest, beside those of a <see cref="World"/>. So faults strike while many requests are under way,
/// and replicas that return have missed many snapshots.
/// </summary>
internal sealed class BusyClients
{
    public const int Operations = 2_000;
    private const int Count = 4;
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(60);

    private readonly Testing.Simulation _simulation;
    private readonly TimeSpan _end;

    /// <summary>Starts the clients.</summary>
    public BusyClients(Testing.Simulation simulation, Func<CoordinationClientOptions> options)
    {
        (_simulation, _end) = (simulation, simulation.Elapsed + Longest);
        Ended = Task.WhenAll(
            Enumerable.Range(0, Count).Select(i => simulation.Spawn($"busy{i}", WorkAsync, options()).Ended));
    }

    public Task Ended { get; }

    /// <summary>
    /// Gives each message fewer faults, as there are ten times as many. Makes outages shorter and more frequent, as the
    /// run is short.
    /// </summary>
    public static void Adapt(Faults faults)
    {
        faults.LoseRequest /= 10;
        faults.LoseAnswer /= 10;
        faults.Disconnect /= 10;
        faults.SlowMessage /= 10;
        faults.StrikeAtAnswer /= 10;
        faults.MaxPause = faults.MaxPartition = TimeSpan.FromSeconds(5);
        faults.CrashesPerMinute = 2;
    }

    /// <summary>Whether clients begin another step.</summary>
    public bool GoOn() => _simulation.History.Operations.Count < Operations && _simulation.Elapsed < _end;

    private Task WorkAsync(SimulatedProcess process) => new Worker(process, areSessionsEnded: false).HurryAsync(GoOn);
}
