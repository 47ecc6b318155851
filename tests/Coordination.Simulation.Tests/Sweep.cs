using System.Diagnostics;
using System.Globalization;
using Coordination.Testing;

namespace Coordination.Simulation.Tests;

/// <summary>
/// Runs a world for as many seeds as the test scale asks for, and prints which, whatever comes of it. They begin with
/// <c>COORDINATION_FIRST_SEED</c>, by which a long hunt is divided, or with 1 where it is not set.
/// With <c>COORDINATION_SWEEP_SECONDS</c>, a sweep ends early after that time, and prints how far it came.
/// </summary>
internal static class Sweep
{
    private const int SeedsPerRound = 100;

    private static readonly TimeSpan? TimeLimit =
        Environment.GetEnvironmentVariable("COORDINATION_SWEEP_SECONDS") is { Length: > 0 } seconds
            ? TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture))
            : null;

    private static readonly ulong FirstSeed = ulong.Parse(
        Environment.GetEnvironmentVariable("COORDINATION_FIRST_SEED") ?? "1", CultureInfo.InvariantCulture);

    public static async Task<IReadOnlyList<SimulationReport>> RunAsync(
        string world,
        int seeds,
        Func<Testing.Simulation, Task> body,
        SimulationOptions? options = null,
        ulong? firstSeed = null,
        int? quickSeeds = null)
    {
        ulong first = firstSeed ?? FirstSeed;
        int scaled = TestScale.Cases(seeds, quickSeeds ?? seeds);
        string? replayed = Environment.GetEnvironmentVariable(Testing.Simulation.SeedVariable);
        TestLog.Print(string.IsNullOrEmpty(replayed)
            ? $"{world}: seeds {first} to {first + (ulong)scaled - 1}, {scaled} in all."
            : $"{world}: seed {replayed} alone.");
        if (TimeLimit is not { } limit || !string.IsNullOrEmpty(replayed))
            return await Testing.Simulation.SweepAsync(scaled, body, first, options);

        long began = Stopwatch.GetTimestamp();
        var reports = new List<SimulationReport>();
        do
        {
            int round = Math.Min(SeedsPerRound, scaled - reports.Count);
            reports.AddRange(await Testing.Simulation.SweepAsync(round, body, first + (ulong)reports.Count, options));
        }
        while (reports.Count < scaled && Stopwatch.GetElapsedTime(began) < limit);
        if (reports.Count < scaled)
            TestLog.Print($"REDUCED SIZES: {world}: the time was over after {reports.Count} of {scaled} seeds.");
        return reports;
    }
}
