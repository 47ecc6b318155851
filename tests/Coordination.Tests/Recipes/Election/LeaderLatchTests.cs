using Coordination.Recipes.Election;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes.Election;

public sealed class LeaderLatchTests
{
    private static readonly ZPath Path = "/election";

    private readonly InMemoryClient _world = new();

    [Fact]
    public void Who_hands_over_stands_again_behind_the_others()
    {
        LeaderLatch a = Start("a");
        LeaderLatch b = Start("b");
        long first = Token(a);

        Assert.False(_world.Finish(b.HandOverAsync()));
        Assert.True(_world.Finish(a.HandOverAsync()));
        _world.Clock.RunPosted();
        Assert.Equal((false, true), (a.IsLeader, b.IsLeader));
        long second = Token(b);
        Assert.True(_world.Finish(b.HandOverAsync()));
        _world.Clock.RunPosted();

        Assert.Equal((true, false), (a.IsLeader, b.IsLeader));
        Assert.True(first < second && second < Token(a));
    }

    [Fact]
    public void Who_follows_is_told_each_change_and_the_end()
    {
        LeaderLatch a = Start("a");
        IAsyncEnumerator<LeadershipChange> changes = a.WatchAsync().GetAsyncEnumerator(
            TestContext.Current.CancellationToken);
        Assert.True(_world.Finish(changes.MoveNextAsync()));
        LeadershipChange leads = changes.Current;

        _world.Finish(a.DisposeAsync());

        Assert.True(_world.Finish(changes.MoveNextAsync()));
        Assert.Equal(leads with { IsLeader = false }, changes.Current);
        Assert.False(_world.Finish(changes.MoveNextAsync()));
        Assert.False(a.IsLeader);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_latch_notices_that_its_term_was_given_up(bool handsOver)
    {
        (LeaderLatch a, LeaderLatch b) = (Start("a"), Start("b"));
        Leadership term = Assert.IsType<Leadership>(a.Leadership);

        if (handsOver)
            _world.Finish(term.HandOverAsync());
        else
            _world.Finish(term.DisposeAsync());

        Assert.False(_world.Finish(a.WatchAsync().FirstAsync()).IsLeader);
        _world.Finish(b.DisposeAsync());
        _world.Clock.PassMs(2_000);
        Assert.True(Token(a) > term.FencingToken);
    }

    private static long Token(LeaderLatch latch) => latch.Leadership!.FencingToken; // Not null: it leads.

    private LeaderLatch Start(string id)
    {
        LeaderLatch latch = _world.Connect().Election(Path, new ElectionOptions { Id = id }).StartLatch();
        _world.Clock.RunPosted();
        return latch;
    }
}
