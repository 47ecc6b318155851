using Coordination.Recipes.Election;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Locks;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>Events that wake many contenders at once, and must not cost the square of their number.</summary>
public sealed class HerdTests
{
    private const int Many = 100;

    private static readonly ZPath Path = "/a";

    private readonly InMemoryClient _world = new();
    private readonly CountingTransport _counts;
    private readonly CoordinationClient _client;

    public HerdTests()
    {
        _counts = new CountingTransport(_world.Ensemble.Transport);
        _client = _world.ConnectOver(_counts);
    }

    [Theory, InlineData(2), InlineData(9)]
    public void A_release_wakes_few_after_the_number_of_permits_has_changed(int permits)
    {
        LeaseSemaphore semaphore = _client.Semaphore(Path, permits: 5);
        List<Task<LockLease>> line = [];
        for (int i = 0; i < Many; i++)
        {
            line.Add(semaphore.AcquireAsync().AsTask());
            _world.Clock.RunPosted();
        }

        _world.Finish(semaphore.ResizeAsync(permits));
        _world.Clock.RunPosted();
        int before = _counts.Lists;

        for (int released = 1; released <= Many; released++)
        {
            _world.Finish(_world.Finish(new ValueTask<LockLease>(line[released - 1])).DisposeAsync());
            _world.Clock.RunPosted();
            Assert.Equal(Math.Clamp(released + permits, 5, Many), line.Count(static lease => lease.IsCompleted));
        }

        Assert.InRange(_counts.Lists - before, Many, 10 * Many);
    }

    [Fact]
    public void Writers_that_pass_a_stuck_line_do_not_try_again_together()
    {
        _world.Finish(_client.Counter(Path).SetAsync(0));
        _world.Finish(new WriterLine(_client, Path).StandAsync(default));
        int before = _counts.Requests;

        Task all = Together(() => _client.Counter(Path).AddAsync(1).AsTask());
        for (int ms = 0; ms < 3_000; ms++)
            _world.Clock.PassMs(1);

        Assert.True(all.IsCompletedSuccessfully);
        Assert.InRange(_counts.Requests - before, Many, 40 * Many);
        Assert.Equal(Many, _world.Finish(_client.Counter(Path).GetAsync()));
    }

    [Fact]
    public void An_observer_reads_the_leader_once_for_candidates_that_came_meanwhile()
    {
        LeaderElection others = _world.Connect().Election(Path);
        Leadership first = _world.Finish(others.WaitAsync());
        IAsyncEnumerator<Leader?> leaders = _client.Election(Path).WatchLeaderAsync().GetAsyncEnumerator();
        Assert.True(_world.Finish(leaders.MoveNextAsync()));
        _ = Together(() => others.WaitAsync().AsTask());
        int before = _counts.Requests;

        ValueTask<bool> next = leaders.MoveNextAsync();
        _world.Clock.RunPosted();

        Assert.Equal(2, _counts.Requests - before); // The grant, and the leader's znode.
        _world.Finish(first.DisposeAsync());
        Assert.True(_world.Finish(next));
        _world.Finish(leaders.DisposeAsync());
    }

    private Task Together(Func<Task> begin)
    {
        Task all = Task.WhenAll(Enumerable.Range(0, Many).Select(_ => begin()));
        _world.Clock.RunPosted();
        return all;
    }
}
