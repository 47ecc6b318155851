using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// The processes of a run, by their names. A crashed process may be replaced by another one of the same name.
/// </summary>
internal sealed class ProcessTable
{
    private readonly Dictionary<string, SimulatedProcess> _processes = new(StringComparer.Ordinal);
    private readonly List<SimulatedProcess> _started = []; // By their numbers, also those that were replaced.

    /// <summary>All processes, in the order in which they were started.</summary>
    public IEnumerable<SimulatedProcess> All => _processes.Values.OrderBy(process => process.Number);

    /// <summary>All clients that the ensemble has had, in the order in which they were spawned.</summary>
    public SimulatedProcess[] Clients => [.. _started.Where(process => process.HasTransport)];

    /// <summary>The process of the test's own body, which is the first one.</summary>
    public SimulatedProcess Test => _processes.Values.First(process => process.Number == 0);

    /// <summary>The hosts that processes answer for.</summary>
    public HttpHosts Hosts { get; } = new();

    /// <summary>The end of the last finite pause of a process that has not crashed; zero if there was none.</summary>
    public TimeSpan PausedUntil => new(_processes.Values
        .Where(process => !process.IsCrashed && process.PausedUntilTicks < EndlessTime.Never.Ticks)
        .Select(process => process.PausedUntilTicks).Append(0).Max());

    /// <summary>Whether a process has this name, even a crashed one.</summary>
    public bool Has(string name) => _processes.ContainsKey(name);

    /// <summary>Adds a process.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="create">Makes the process with its number.</param>
    /// <exception cref="ArgumentException">A living process has the name.</exception>
    public SimulatedProcess Add(string name, Func<int, SimulatedProcess> create)
    {
        if (_processes.TryGetValue(name, out SimulatedProcess? other) && !other.IsCrashed)
            throw new ArgumentException($"A living process has the name '{name}'.", nameof(name));
        SimulatedProcess process = create(_started.Count);
        _started.Add(process);
        _processes[name] = process;
        return process;
    }

    /// <summary>The process of this name if its body has not ended; else null.</summary>
    public SimulatedProcess? FindLiving(string name) =>
        _processes.TryGetValue(name, out SimulatedProcess? found) && found is { IsCrashed: false, HasEnded: false }
            ? found : null;

    /// <summary>A process whose client takes a session for valid at this moment; null if there is none.</summary>
    public SimulatedProcess? FindBeliever(SessionId session) =>
        All.FirstOrDefault(process => process.Believes(session));
}
