#if COORDINATION_PLANTED_BUGS
using Coordination.Raft.Internal;
using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Simulation.Tests.Raft;

/// <summary>Proves that whole replicas are checked at each step, before a client can notice a mistake.</summary>
[Collection(SeedHunt.Alone)]
public sealed class AuditPlantedBugTests
{
    private const int MostSeeds = 12;

    [Theory]
    [InlineData(PlantedRaftBugs.CountsLeaderEarly, "is committed, and has been on")]
    [InlineData(PlantedRaftBugs.AnswersBeforeDisk, "not on its disk")]
    [InlineData(PlantedRaftBugs.ForgetsTerm, "has forgotten term")]
    [InlineData(PlantedRaftBugs.VotesTwice, "goes back on term")]
    [InlineData(PlantedRaftBugs.VotesForOldLogs, "lacks the committed entry")]
    [InlineData(PlantedStorageBugs.ForgetsDirectory, "is not synced")]
    [InlineData(PlantedStorageBugs.ForgetsVotes, "has forgotten term")]
    [InlineData(PlantedReplicaBugs.KeepsOvertakenNumber, "twice, or out of order")]
    public async Task The_audit_of_a_cluster_finds_a_planted_bug(string bug, string report)
    {
        using IDisposable planted = SeedHunt.Plant(bug);
        SimulationOptions options = World.Options;
        (options.ShrinkingRuns, options.PageFolder) = (0, "");

        SimulationFailedException found = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Testing.Simulation.SweepAsync(MostSeeds, World.RunAboveClusterAsync, firstSeed: 1, options));

        TestLog.Print($"{bug} -> seed {found.Seed}: {found.Reason}");
        Assert.Contains(report, found.Reason, StringComparison.Ordinal);
    }
}
#endif
