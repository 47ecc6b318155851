using Coordination.Recipes.Barriers;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Records;
using Coordination.Recipes.Election;
using Coordination.Recipes.Locks;
using Coordination.Recipes.Placement;
using Coordination.Recipes.Queues;
using Coordination.Recipes.Snapshots;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;

namespace Coordination.Tests.Recipes;

/// <summary>
/// A busy server refuses some of many requests. Work that began anew after each refusal would never end.
/// </summary>
public sealed class LargeWorkOnBusyServerTests
{
    private static readonly ZPath Path = "/busy";

    private readonly InMemoryClient _world = new();
    private readonly BreakableTransport _link;
    private readonly ObstructedTransport _server;
    private readonly CoordinationClient _client;
    private readonly CoordinationClient _other;

    public LargeWorkOnBusyServerTests()
    {
        _link = new BreakableTransport(_world.Ensemble.Transport, isReplayed: true);
        _server = new ObstructedTransport(_link);
        _client = _world.ConnectOver(_server);
        _other = _world.Connect();
    }

    [Fact]
    public void A_cache_gets_all_znodes()
    {
        Fill(Path, 3_000);
        var random = new Random(1); // A fixed period could strike the oldest batch each time.
        _server.Refuses = request => request is MultiReadRequest && random.Next(3) == 0 ? ErrorCode.ThrottledOp : null;

        ZnodeCache cache = Finish(_client.CacheAsync(Path));

        Assert.Equal(3_001, cache.Current.Count);
    }

    [Theory, InlineData(20, true), InlineData(21, false)]
    public void A_cache_gives_up_its_start_after_twenty_refusals_in_a_row(int refusals, bool starts)
    {
        Fill(Path, 1);
        _server.Refuses = request => request is MultiReadRequest && refusals-- > 0 ? ErrorCode.ThrottledOp : null;

        Exception? failure = Record.Exception(() => Finish(_client.CacheAsync(Path)));

        Assert.Equal(starts ? null : typeof(RequestRejectedException), failure?.GetType());
    }

    [Fact]
    public void A_follower_of_children_gets_all_of_them()
    {
        Fill(Path, 300);
        RefuseEveryThird<MultiReadRequest>();

        var changes = ChildrenFollower.FollowAsync(_client, Path, CancellationToken.None).GetAsyncEnumerator();

        Assert.True(Finish(changes.MoveNextAsync()));
        Assert.Equal(300, changes.Current.Count);
    }

    [Fact]
    public void A_member_gets_all_shards()
    {
        int owned = 0;
        RefuseEveryThird<CreateRequest>();

        _ = _client.Partitions(Path, shardCount: 50).RunAsync(async (_, ends) =>
        {
            owned++;
            await _world.Clock.DelayAsync(Timeout.InfiniteTimeSpan, ends);
        });

        PassUntil(() => owned == 50);
    }

    [Fact]
    public void Many_locks_are_granted_together()
    {
        RefuseEveryThird<ExistsRequest>();

        MultiLease lease = Finish(
            _client.MultiLock([.. Enumerable.Range(0, 10).Select(i => Path / $"{i}")]).AcquireAsync());

        Assert.True(lease.IsHeld);
    }

    [Fact]
    public void All_devices_are_read()
    {
        var paths = new PlacementPaths(Path);
        Fill(paths.Up, 500);
        RefuseEveryThird<MultiReadRequest>();

        Assert.Equal(500, Finish(new PlacementReader(_client, paths).ReadDevicesAsync(CancellationToken.None)).Count);
    }

    [Fact]
    public void The_services_of_all_hosts_are_searched_for_records()
    {
        Fill(Path, 20);
        ZPath record = _world.Finish(_other.CreateAsync(Path / "17" / "host~0123456789ab"));
        RefuseEveryThird<GetChildrenRequest>();

        var finder = new RecordFinder(_client, new ContainerPaths(Path), "host");

        Assert.Equal(record, Assert.Single(Finish(finder.FindAsync(CancellationToken.None))).Path);
    }

    [Fact]
    public void A_barrier_is_closed_and_opened()
    {
        int writes = 0;
        _server.Refuses = request =>
            request is CreateRequest or DeleteRequest && ++writes % 2 == 1 ? ErrorCode.ThrottledOp : null;

        Finish(_client.Barrier(Path).CloseAsync());
        Stat? closed = _world.Finish(_other.ExistsAsync(Path));
        Finish(_client.Barrier(Path).OpenAsync());

        Assert.NotNull(closed);
        Assert.Null(_world.Finish(_other.ExistsAsync(Path)));
    }

    [Theory, InlineData(1), InlineData(2)]
    public void An_item_is_put_and_completed(int attempt)
    {
        DistributedQueue queue = _client.Queue(Path);
        int transactions = 0;
        _server.Refuses = request => request is MultiRequest && ++transactions % 2 == 1 ? ErrorCode.ThrottledOp : null;

        Finish(queue.PutAsync("once"));
        if (attempt == 2)
            Finish(Finish(queue.TakeAsync()).DisposeAsync());
        QueueItem item = Finish(queue.TakeAsync());

        Assert.Equal(attempt, item.Attempt);
        Assert.True(Finish(item.CompleteAsync()));
        Assert.Null(_world.Finish(_other.Queue(Path).TryTakeAsync()));
    }

    [Fact]
    public void A_contender_keeps_its_place_if_its_watch_is_refused_after_a_reconnect()
    {
        LockLease first = _world.Finish(_other.Lock(Path).AcquireAsync());
        Task<LockLease> second = _client.Lock(Path).AcquireAsync().AsTask();
        _world.Clock.RunPosted();
        int refused = 0;
        _server.Refuses = request => request is SetWatchesRequest && ++refused > 0 ? ErrorCode.ThrottledOp : null;

        _link.Break();
        PassUntil(() => refused > 0);
        _world.Finish(first.DisposeAsync());

        Assert.EndsWith("0000000001", Finish(new ValueTask<LockLease>(second)).Path.Value, StringComparison.Ordinal);
    }

    [Fact]
    public void The_owner_of_an_address_sees_a_rival_although_its_first_watch_was_refused()
    {
        LeaderElection election = _client.Election(Path, new ElectionOptions { Priority = 1 });
        _world.Finish(election.WaitAsync());
        int watches = 0;
        _server.Refuses = request => request is AddWatchRequest && ++watches == 1 ? ErrorCode.ThrottledOp : null;
        var term = new TreeTerm(_client, election, preempts: true);
        term.Compare(priority: 1);
        Task over = term.WaitAsync(CancellationToken.None);

        _ = _other.Election(Path, new ElectionOptions { Priority = 2 }).WaitAsync().AsTask();

        PassUntil(() => over.IsCompletedSuccessfully);
    }

    private void Fill(ZPath parent, int children)
    {
        _world.Finish(_other.EnsurePathAsync(parent));
        for (int i = 0; i < children; i++)
            _world.Finish(_other.CreateAsync(parent / $"{i}"));
    }

    private void RefuseEveryThird<T>()
    {
        int requests = 0;
        _server.Refuses = request => request is T && ++requests % 3 == 0 ? ErrorCode.ThrottledOp : null;
    }

    private T Finish<T>(ValueTask<T> call)
    {
        PassUntil(() => call.IsCompleted);
        return call.GetAwaiter().GetResult();
    }

    private void Finish(ValueTask call)
    {
        PassUntil(() => call.IsCompleted);
        call.GetAwaiter().GetResult();
    }

    private void PassUntil(Func<bool> isDone)
    {
        for (int step = 0; step < 600 && !isDone(); step++)
            _world.Clock.PassMs(100);
        Assert.True(isDone(), "It has not ended within a minute.");
    }
}
