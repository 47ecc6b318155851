#if COORDINATION_PLANTED_BUGS
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Simulation.Tests.Raft;

/// <summary>Proves that the crashes and the damage of <see cref="BaseHistory"/> find mistakes in bases.</summary>
[Collection(SeedHunt.Alone)]
public sealed class BasePlantedBugTests
{
    private const int MostSeeds = 20;

    [Theory]
    [InlineData(PlantedBaseBugs.SharesCopy, "holds no complete snapshot")]
    [InlineData(PlantedBaseBugs.TrustsOldCopy, "of its base")]
    [InlineData(PlantedBaseBugs.AssumesCopy, "-1.base is missing")]
    [InlineData(PlantedBaseBugs.KeepsOneBase, ".base is missing")]
    public async Task A_planted_bug_of_bases_is_found(string bug, string report)
    {
        using IDisposable planted = SeedHunt.Plant(bug);
        var options = new SimulationOptions { ShrinkingRuns = 0, PageFolder = "" };

        SimulationFailedException found = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Testing.Simulation.SweepAsync(MostSeeds, BaseHistory.LiveAsync, firstSeed: 1, options));

        TestLog.Print($"{bug} -> seed {found.Seed}: {found.Reason}");
        Assert.Contains(report, found.Reason, StringComparison.Ordinal);
    }
}
#endif
