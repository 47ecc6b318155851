using Coordination.Recipes.Barriers;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Locks;
using Coordination.Recipes.Membership;
using Coordination.Recipes.Pooling;
using Coordination.Recipes.Pooling.Records;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>Several connections break during a read, so the client gives it up. No server has refused it.</summary>
public sealed class GivenUpReadTests
{
    private readonly InMemoryClient _world = new();
    private readonly ObstructedTransport _transport;
    private readonly CoordinationClient _client;

    public GivenUpReadTests()
    {
        _transport = new ObstructedTransport(_world.Ensemble.Transport);
        _client = _world.ConnectOver(_transport);
    }

    public static TheoryData<string> Waits => ["leader", "value", "members", "pool", "lock", "barrier", "leaving"];

    [Theory, MemberData(nameof(Waits))]
    public void A_stream_or_a_wait_outlasts_eleven_broken_connections(string kind) =>
        _world.Finish(new ValueTask(WakeAndBreak(kind, connections: 11)));

    [Theory, MemberData(nameof(Waits))]
    public void A_read_that_breaks_twelve_connections_ends_a_stream_or_a_wait(string kind)
    {
        // The report of a long wait lists the line too, and loses answers of its own.
        int ofReport = kind is "lock" or "leaving" ? 12 : 0;

        Exception end = _world.Fails(new ValueTask(WakeAndBreak(kind, connections: 12 + ofReport)));

        Assert.Equal(ErrorCode.ConnectionLoss, Assert.IsType<RequestRejectedException>(end).Code);
    }

    [Fact]
    public void A_stream_of_members_begins_although_its_listing_was_given_up()
    {
        Break(3, static request => request is GetChildrenRequest);

        ValueTask<GroupView> first = _client.Group("/group").WatchAsync().FirstAsync();
        Pass();

        Assert.Empty(_world.Finish(first).Members);
    }

    [Fact]
    public void A_contender_enters_although_the_search_for_its_znode_was_given_up()
    {
        int creates = 0;
        _transport.Refuses = request => request is CreateRequest && ++creates == 1 ? ErrorCode.ConnectionLoss : null;
        Break(3, static request => request is GetChildrenRequest);

        ValueTask<LockLease> acquiring = _client.Lock("/lock").AcquireAsync();
        Pass();

        Assert.True(_world.Finish(acquiring).IsHeld);
    }

    [Fact]
    public void Several_locks_are_granted_although_their_last_check_was_given_up()
    {
        LockLease held = _world.Finish(_world.Connect().Lock("/b").AcquireAsync());
        ValueTask<MultiLease> acquiring = _client.MultiLock(["/a", "/b"]).AcquireAsync();
        Pass();
        Break(9, static request => request is ExistsRequest exists && exists.Path.Parent == "/a");

        _world.Finish(held.DisposeAsync());
        for (int round = 0; round < 9; round++)
            Pass();

        Assert.True(_world.Finish(acquiring).IsHeld);
    }

    [Fact]
    public void A_holder_still_learns_that_its_lock_is_wanted()
    {
        CancellationToken wanted = _world.Finish(_client.Lock("/lock").AcquireAsync()).RevocationRequested;
        DistributedMutex other = _world.Connect().Lock("/lock");
        LockContender holder = _world.Finish(other.GetContendersAsync())[0];
        int gets = 0;
        _transport.LosesAnswer = request => request is GetDataRequest && ++gets <= 3;

        _world.Finish(other.RequestRevocationAsync(holder));
        Pass();

        Assert.True(wanted.IsCancellationRequested);
    }

    [Fact]
    public void An_update_that_has_happened_is_not_taken_back()
    {
        _world.Finish(UpdateAsync([1]));

        Assert.Equal([1], _world.Finish(_client.Group("/group").GetViewAsync()).Members["a"].Payload.ToArray());
    }

    [Fact]
    public void An_update_that_may_be_too_long_to_read_has_an_unknown_outcome() =>
        Assert.IsType<OutcomeUnknownException>(_world.Fails(UpdateAsync(new byte[BrokenConnections.Harmless + 1])));

    private ValueTask UpdateAsync(byte[] payload)
    {
        GroupMembership member = _world.Finish(_client.Group("/group").JoinAsync("a"));
        (bool isWritten, int gets) = (false, 0);
        _transport.LosesAnswer = request =>
            (isWritten |= request is SetDataRequest or MultiRequest) && request is GetDataRequest && ++gets <= 3;
        ValueTask update = member.UpdateAsync(payload);
        Pass();
        Assert.InRange(gets, 4, int.MaxValue);
        return update;
    }

    private Task WakeAndBreak(string kind, int connections)
    {
        (Task wait, Action wake) = BeginWait(kind, _world.Connect());
        _world.Clock.RunPosted();
        Assert.False(wait.IsCompleted);
        ICoordinationSession session = _client.Session;
        Break(connections, static request => request is GetDataRequest or GetChildrenRequest or MultiReadRequest);

        wake();
        for (int round = 0; round < connections && !wait.IsCompleted; round++)
            Pass();

        Assert.Same(session, _client.Session);
        return wait;
    }

    private (Task Wait, Action Wake) BeginWait(string kind, CoordinationClient other)
    {
        switch (kind)
        {
            case "leader":
                return (_client.Election("/x").WatchLeaderAsync().ElementAtAsync(1).AsTask(),
                    () => _world.Finish(other.Election("/x").WaitAsync()));
            case "value":
                return (_client.SharedValue("/x").WatchAsync().ElementAtAsync(1).AsTask(),
                    () => _world.Finish(other.SharedValue("/x").SetAsync("new")));
            case "members":
                return (_client.Group("/x").WatchAsync().ElementAtAsync(1).AsTask(),
                    () => _world.Finish(other.Group("/x").JoinAsync("a")));
            case "pool":
                _world.Finish(other.ResourcePool("/x").SetTenantAsync(new PoolTenant { Name = "a" }));
                ZNode quota = _world.Finish(other.GetAsync(new PoolPaths("/x").Quota("a")));
                return (_client.ResourcePool("/x").WatchTransactionsAsync().ElementAtAsync(1).AsTask(),
                    () => _world.Finish(other.SetAsync(quota.Path, quota.Data)));
            case "lock":
                LockLease held = _world.Finish(other.Lock("/x").AcquireAsync());
                return (_client.Lock("/x").AcquireAsync().AsTask(), () => _world.Finish(held.DisposeAsync()));
            case "barrier":
                _world.Finish(other.Barrier("/x").CloseAsync());
                return (_client.Barrier("/x").WaitAsync().AsTask(),
                    () => _world.Finish(other.Barrier("/x").OpenAsync()));
            default:
                ValueTask<BarrierEntry> mine = _client.DoubleBarrier("/x", 2).EnterAsync();
                BarrierEntry inside = _world.Finish(other.DoubleBarrier("/x", 2).EnterAsync());
                return (_world.Finish(mine).LeaveAsync().AsTask(), () => _world.Finish(inside.DisposeAsync()));
        }
    }

    private void Break(int connections, Func<IRequest, bool> isRead) =>
        _transport.LosesAnswer = request => isRead(request) && connections-- > 0;

    private void Pass()
    {
        for (int step = 0; step < 300; step++)
            _world.Clock.PassMs(100);
    }
}
