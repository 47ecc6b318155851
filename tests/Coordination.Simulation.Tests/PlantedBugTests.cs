#if COORDINATION_PLANTED_BUGS
using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Placement;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Simulation.Tests.Placement;
using Coordination.Simulation.Tests.Recipes;
using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;
using Xunit.Sdk;

namespace Coordination.Simulation.Tests;

/// <summary>
/// Proves that the simulator is strong enough: every mistake that a build with <c>PlantedBugs=true</c> carries must be
/// found by the same worlds and the same checks that pass without it, and by the check that is meant for it: see
/// <see cref="Promise"/>.
/// </summary>
[Collection(SeedHunt.Alone)]
public sealed class PlantedBugTests(ITestOutputHelper output)
{
    private const int MostSeeds = 1000;

    private static readonly Type[] Planted =
    [
        typeof(PlantedBugs), typeof(PlantedRecipeBugs), typeof(PlantedPlacementBugs), typeof(PlantedVirtualIpBugs),
    ];

    public static TheoryData<string> Bugs => [.. Planted.SelectMany(SeedHunt.BugsOf)];

    [Theory, MemberData(nameof(Bugs))]
    public async Task A_planted_bug_is_found(string bug)
    {
        using IDisposable planted = SeedHunt.Plant(bug);

        SimulationFailedException found = await HuntAsync(bug);

        string line = $"{bug} -> seed {found.Seed}: {found.Reason}";
        output.WriteLine(line);
        Console.WriteLine(line);
    }

    // What fails in another way than the one that is meant for it is passed over.
    private static async Task<SimulationFailedException> HuntAsync(string bug)
    {
        var others = new HashSet<string>(StringComparer.Ordinal);
        for (ulong first = 1; first <= MostSeeds;)
        {
            try
            {
                await SweepAsync(bug, first, MostSeeds - (int)first + 1);
                break;
            }
            catch (SimulationFailedException found)
            {
                if (IsReported(bug, found))
                    return found;
                others.Add($"seed {found.Seed}: {found.Reason}");
                first = found.Seed + 1;
            }
        }

        throw new InvalidOperationException(
            $"No checker that is meant for it has found '{bug}' in {MostSeeds} seeds; {others.Count} failed otherwise: "
            + string.Join("; ", others.Take(5)));
    }

    // A recipe's world says itself what it demands.
    private static bool IsReported(string bug, SimulationFailedException found)
    {
        string[] reports =
            [.. Promise.All.Where(promise => promise.Bugs.Contains(bug)).SelectMany(promise => promise.Reports)];
        return reports.Length > 0
            ? reports.Any(found.Reason.Contains)
            : found.InnerException is CheckFailedException or IAssertionException;
    }

    // The word before the colon says whose world has to find it.
    private static Task SweepAsync(string bug, ulong first, int seeds)
    {
        string place = bug[..bug.IndexOf(':')];
        if (RecipeWorlds.All.TryGetValue(place, out Func<Testing.Simulation, Task>? recipe))
            return Testing.Simulation.SweepAsync(seeds, recipe, first, Hunt(new SimulationOptions()));
        if (place == "log")
            return Testing.Simulation.SweepAsync(seeds, World.RunAboveLateLogAsync, first, Hunt(World.Options));
        if (bug is PlantedBugs.ForgetsPatience or PlantedBugs.ServesUnproven)
            return Testing.Simulation.SweepAsync(seeds, ShortSessionWorld.RunAsync, first, Hunt(World.Options));
        if (place == "replicas")
            return Testing.Simulation.SweepAsync(seeds, World.RunAboveClusterAsync, first, Hunt(World.Options));
        if (place == "plain")
            return Testing.Simulation.SweepAsync(seeds, World.RunWithPlainHandshakesAsync, first, Hunt(World.Options));
        if (place == "recovery")
            return Testing.Simulation.SweepAsync(seeds, RecoveryWorld.RunAsync, first, Hunt(RecoveryWorld.Options));
        return place == "placement"
            ? Testing.Simulation.SweepAsync(seeds, PlacementWorld.RunAsync, first, Hunt(new SimulationOptions()))
            : Testing.Simulation.SweepAsync(seeds, World.RunAsync, first, Hunt(World.Options));
    }

    // Only the seed and the reason matter. Nobody reads a story, or needs the few faults that are enough.
    private static SimulationOptions Hunt(SimulationOptions options)
    {
        options.ShrinkingRuns = 0;
        options.PageFolder = "";
        options.AuditsReplicas = false; // It would end the run before a client can notice the bug.
        return options;
    }
}
#endif
