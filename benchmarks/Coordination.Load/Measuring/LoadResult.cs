namespace Coordination.Load.Measuring;

/// <summary>The result of one load.</summary>
/// <param name="Plan">The planned load.</param>
/// <param name="Tally">The operations in the measured window.</param>
/// <param name="Cpu">The CPU use.</param>
internal sealed record LoadResult(LoadPlan Plan, LoadTally Tally, CpuMeter Cpu)
{
    /// <summary>Operations in the window.</summary>
    public long Operations => Tally.PerSlice.Sum();

    /// <summary>Operations per second.</summary>
    public double Throughput => Operations / Plan.Measured.TotalSeconds;

    /// <summary>The operations in the worst whole second. If the window is shorter, those in the window.</summary>
    public long WorstSecond => Tally.PerSlice.Take(Math.Max(1, (int)Plan.Measured.TotalSeconds)).Min();

    /// <summary>Operations per second and core of the server; null if its process is not known.</summary>
    public double? PerServerCore => Cpu.ServerCores is > 0 and var cores ? Throughput / cores : null;

    /// <summary>Operations per second and core of the generator.</summary>
    public double? PerClientCore => Cpu.ClientCores is > 0 and var cores ? Throughput / cores : null;

    /// <exception cref="IOException">An operation was refused or answered wrongly.</exception>
    public void RequireNoErrors(string contestant)
    {
        if (Tally.Errors > 0)
            throw new IOException($"{contestant} had {Tally.Errors} errors. The first was: {Tally.FirstError}.");
    }
}
