using Coordination.Recipes.Counters;
using Coordination.Recipes.Election;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Locks;
using Coordination.Testing;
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
    public Task Writers_that_pass_a_stuck_line_do_not_try_again_together() =>
        Simulation.RunAsync(1, ServedEnsemble.Served(async simulation =>
    {
        long writes = 0;
        simulation.Spawn("writers", async process =>
        {
            TimeSpan latency = TimeSpan.FromMilliseconds(1);
            process.Transport.Faults = new Faults { MinLatency = latency, MaxLatency = latency };
            AtomicCounter counter = process.Client.Counter(Path);
            await counter.SetAsync(0);
            await new WriterLine(process.Client, Path).StandAsync(default);

            await Task.WhenAll(
                Enumerable.Range(0, Many).Select(_ => process.Client.Counter(Path).AddAsync(1).AsTask()));

            Assert.Equal(Many, await counter.GetAsync());
            Stat stat = (await process.Client.GetAsync(Path)).Stat;
            writes = stat.Mzxid.Value - stat.Czxid.Value; // A refused write takes a zxid too.
        });

        await simulation.RunUntilQuietAsync();

        Assert.InRange(writes, Many, 20 * Many);
    }));

    [Fact]
    public void An_observer_reads_the_leader_once_for_candidates_that_came_meanwhile()
    {
        LeaderElection others = _world.Connect().Election(Path);
        Leadership first = _world.Finish(others.WaitAsync());
        IAsyncEnumerator<Leader?> leaders = _client.Election(Path).WatchLeaderAsync().GetAsyncEnumerator();
        Assert.True(_world.Finish(leaders.MoveNextAsync()));
        for (int i = 0; i < Many; i++)
            _ = others.WaitAsync().AsTask();
        _world.Clock.RunPosted();
        int before = _counts.Requests;

        ValueTask<bool> next = leaders.MoveNextAsync();
        _world.Clock.RunPosted();

        Assert.Equal(2, _counts.Requests - before); // The grant, and the leader's znode.
        _world.Finish(first.DisposeAsync());
        Assert.True(_world.Finish(next));
        _world.Finish(leaders.DisposeAsync());
    }
}
