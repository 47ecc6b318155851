#if COORDINATION_PLANTED_BUGS
using Coordination.Raft.Internal;
using Coordination.Tests.Raft.Exploring;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Simulation.Tests.Raft;

/// <summary>
/// Proves that the core's simulator is strong enough: it finds every mistake that a build with <c>PlantedBugs=true</c>
/// carries.
/// </summary>
[Collection(SeedHunt.Alone)]
public sealed class RaftPlantedBugTests
{
    public static TheoryData<string> Bugs => [.. SeedHunt.BugsOf(typeof(PlantedRaftBugs))];

    [Theory, MemberData(nameof(Bugs))]
    public void A_planted_bug_of_the_core_is_found(string bug) => SeedHunt.Run(bug, seed => RaftRun.Run(seed));

    [Theory]
    [InlineData(PlantedRaftBugs.VotesForOldLogs)]
    [InlineData(PlantedRaftBugs.VotesTwice)]
    public void The_explorer_finds_a_planted_bug(string bug) => Find(bug, RaftBounds.AfterCommit, 50_000);

    [Fact]
    public void The_explorer_finds_one_of_pre_votes() =>
        Find(PlantedRaftBugs.VotesForOldLogs, RaftBounds.WithPreVotes, 300_000);

    [Fact]
    public void The_explorer_finds_one_of_reads() =>
        Find(PlantedRaftBugs.ReadsWithoutRound, RaftBounds.WithRead, 300_000);

    [Fact]
    public void The_explorer_finds_one_of_snapshots() =>
        Find(PlantedRaftBugs.InstallsOldSnapshots, RaftBounds.WithSnapshots with { Crashes = 0 }, 300_000);

    private static void Find(string bug, RaftBounds bounds, int mostStates)
    {
        using IDisposable planted = SeedHunt.Plant(bug);

        var found = Assert.Throws<InvalidOperationException>(() => new RaftExplorer(bounds).Explore(mostStates));

        TestLog.Print($"{bug} -> {found.Message}");
    }
}
#endif
