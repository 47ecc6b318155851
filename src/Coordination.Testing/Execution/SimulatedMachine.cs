using Coordination.Testing.UserCode;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// A simulated machine. A process that restarts on it finds the same clock, and a name that follows the old one.
/// </summary>
internal sealed class SimulatedMachine
{
    private readonly string _name;
    private int _starts = 1;

    public SimulatedMachine(string name, SeededRandom random, SimulationOptions options)
    {
        _name = name;
        DriftPpm = random.Next(-options.ClockDriftPpm, options.ClockDriftPpm + 1);
        WallClockOffset = random.NextTime(-options.WallClockOffset.Finite(), options.WallClockOffset.Finite());

        // Timestamps have no meaning in other processes. So each machine begins with another one.
        FirstTimestamp = random.NextInt64(TimeSpan.TicksPerDay * 100);
    }

    /// <summary>The drift of its clock against virtual time, in parts per million.</summary>
    public int DriftPpm { get; }

    /// <summary>The error of its wall clock.</summary>
    public TimeSpan WallClockOffset { get; set; }

    public long FirstTimestamp { get; }

    /// <summary>The files of its rewritten code; null if there are none yet.</summary>
    public MachineFiles? Files { get; set; }

    public string TakeNextName() => $"{_name}/{++_starts}";
}
