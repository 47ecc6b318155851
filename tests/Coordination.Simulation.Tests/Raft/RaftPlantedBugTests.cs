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
    // A needless election breaks no safety property, so only the explorer looks for it.
    public static TheoryData<string> Bugs =>
        [.. SeedHunt.BugsOf(typeof(PlantedRaftBugs)).Where(bug => bug != PlantedRaftBugs.DesertsLeader)];

    [Theory, MemberData(nameof(Bugs))]
    public void A_planted_bug_of_the_core_is_found(string bug) => SeedHunt.Run(bug, seed => RaftRun.Run(seed));

    [Theory]
    [InlineData(PlantedRaftBugs.VotesForOldLogs, "lacks entry")]
    [InlineData(PlantedRaftBugs.VotesTwice, "votes twice")]
    public void The_explorer_finds_a_wrong_vote(string bug, string finding) =>
        Find(bug, RaftBounds.AfterCommit, finding, mostStates: 50_000);

    [Theory]
    [InlineData(PlantedRaftBugs.VotesForOldLogs, "lacks entry")]
    [InlineData(PlantedRaftBugs.DesertsLeader, "One time-out began a term")]
    public void The_explorer_finds_a_wrong_pre_vote(string bug, string finding) =>
        Find(bug, RaftBounds.WithPreVotes, finding);

    [Fact]
    public void The_explorer_finds_a_stale_read() =>
        Find(PlantedRaftBugs.ReadsWithoutRound, RaftBounds.WithRead, "misses what was done");

    [Fact]
    public void The_explorer_finds_a_snapshot_that_replaces_later_entries() =>
        Find(PlantedRaftBugs.InstallsOldSnapshots, RaftBounds.WithSnapshots with { Crashes = 0 }, "never decreases");

    private static void Find(string bug, RaftBounds bounds, string finding, int mostStates = 300_000)
    {
        using IDisposable planted = SeedHunt.Plant(bug);

        var found = Assert.Throws<InvalidOperationException>(() => new RaftExplorer(bounds).Explore(mostStates));

        TestLog.Print($"{bug} -> {found.Message}");
        Assert.Contains(finding, found.Message);
    }
}
#endif
