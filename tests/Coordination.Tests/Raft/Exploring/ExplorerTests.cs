using Coordination.Raft;

namespace Coordination.Tests.Raft.Exploring;

public sealed class ExplorerTests(ITestOutputHelper output)
{
    /// <summary>The depths are reached within the limit of states; they may grow and never shrink.</summary>
    [Theory]
    [InlineData(3, 3, 1, 0, 0, 0, 6, 8)]
    [InlineData(3, 3, 1, 1, 1, 1, 4, 6)]
    [InlineData(2, 4, 2, 1, 0, 1, 4, 9)]
    public void No_order_of_events_breaks_a_safety_property(
        int replicas, int terms, int proposals, int crashes, int repeats, int ticks, int messages, int depth) =>
        Explore(new RaftBounds(replicas, terms, proposals, crashes, repeats, ticks, messages), depth);

    [Theory]
    [InlineData("1 2 3", 6)]
    [InlineData("1 3", 6)]
    [InlineData("3", 6)]
    public void No_order_of_events_breaks_one_while_members_change(string members, int depth) =>
        Explore(new RaftBounds(3, Terms: 3, 0, 0, 0, Ticks: 1, Messages: 4, members, IsOrderly: true), depth);

    [Fact]
    public void No_order_of_events_loses_a_committed_entry() =>
        Explore(RaftBounds.AfterCommit, depth: 5, TestScale.Cases(5_000, quick: 10_000));

    [Fact]
    public void No_order_of_events_is_unsafe_while_members_change_beside_a_proposal_and_a_crash() => ExploreWith(
        RaftMoveKind.Change,
        new RaftBounds(3, Terms: 3, Proposals: 1, Crashes: 1, 0, Ticks: 1, Messages: 4, "1 2 3", IsOrderly: true),
        quickDepth: 5,
        depth: 9);

    [Fact]
    public void No_order_of_pre_votes_is_unsafe_or_lets_a_single_replica_depose_the_leader() =>
        ExploreWith(RaftMoveKind.TimeOut, RaftBounds.WithPreVotes, quickDepth: 6, depth: 13, statesPerScale: 40_000);

    [Fact]
    public void No_order_of_events_lets_a_read_miss_a_committed_entry() =>
        ExploreWith(RaftMoveKind.Read, RaftBounds.WithRead, quickDepth: 5, depth: 10);

    [Fact]
    public void No_order_of_events_is_unsafe_while_snapshots_are_taken_and_sent() =>
        ExploreWith(RaftMoveKind.EndTransfer, RaftBounds.WithSnapshots, quickDepth: 5, depth: 10);

    /// <summary>Without crashes, paths are long enough for a snapshot that comes after later entries.</summary>
    [Fact]
    public void No_order_of_events_lets_a_late_snapshot_replace_later_entries() =>
        ExploreWith(RaftMoveKind.EndTransfer, RaftBounds.WithSnapshots with { Crashes = 0 }, quickDepth: 6, depth: 13);

    /// <summary>Everything that may happen, together; at scale 10 for some minutes.</summary>
    [Fact]
    public void No_order_of_events_within_the_full_bounds_breaks_one()
    {
        var bounds = new RaftBounds(
            Replicas: 3, Terms: 3, Proposals: 2, Crashes: 3, Repeats: 1, Ticks: 1, Messages: 4);
        if (TestScale.Factor > 1)
            Explore(bounds, depth: TestScale.Factor < 10 ? 11 : 12, mostStates: 400_000 * TestScale.Factor);
        else
            Explore(bounds, depth: 7, mostStates: 5_000);
    }

    private void ExploreWith(
        RaftMoveKind kind, RaftBounds bounds, int quickDepth, int depth, int statesPerScale = 30_000)
    {
        RaftExplorer explorer =
            Explore(bounds, TestScale.Factor < 10 ? quickDepth : depth, TestScale.Cases(statesPerScale, quick: 5_000));

        Assert.Contains(kind, explorer.KindsMade);
    }

    private void Explore(RaftBounds bounds, int depth) => Explore(bounds, depth, 5_000 * TestScale.Factor);

    private RaftExplorer Explore(RaftBounds bounds, int depth, int mostStates)
    {
        var explorer = new RaftExplorer(bounds);

        explorer.Explore(mostStates);

        output.WriteLine($"{bounds}: {explorer.States} states, all up to depth {explorer.Depth}");
        Console.WriteLine($"{bounds}: {explorer.States} states, all up to depth {explorer.Depth}");
        Assert.True(explorer.IsExhausted || explorer.Depth >= depth, $"Only depth {explorer.Depth} was reached.");
        return explorer;
    }
}
