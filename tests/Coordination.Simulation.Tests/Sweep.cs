using System.Globalization;
using Coordination.Testing;

namespace Coordination.Simulation.Tests;

/// <summary>
/// Runs a world for as many seeds as the test scale asks for, and prints which, whatever comes of it. They begin with
/// <c>COORDINATION_FIRST_SEED</c>, by which a long hunt is divided, or with 1 where it is not set.
/// A sweep ends early when the file of <c>COORDINATION_STOP_FILE</c> appears, and prints how far it came.
/// </summary>
internal static class Sweep
{
    private const int SeedsPerRound = 100;

    private static readonly string? StopFile = Environment.GetEnvironmentVariable("COORDINATION_STOP_FILE");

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
        if (StopFile is null || !string.IsNullOrEmpty(replayed))
            return await Testing.Simulation.SweepAsync(scaled, body, first, options);

        var reports = new List<SimulationReport>();
        do
        {
            int round = Math.Min(SeedsPerRound, scaled - reports.Count);
            reports.AddRange(await Testing.Simulation.SweepAsync(round, body, first + (ulong)reports.Count, options));
        }
        while (reports.Count < scaled && !File.Exists(StopFile));
        if (reports.Count < scaled)
            TestLog.Print($"REDUCED SIZES: {world}: it was stopped after {reports.Count} of {scaled} seeds.");
        return reports;
    }
}
