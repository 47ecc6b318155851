using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Election;
using Coordination.Recipes.Placement;
using Coordination.Recipes.Pooling;
using Coordination.Recipes.Queues;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Recipes.Containers.Running;
using Coordination.Tests.Recipes.Placement;
using Coordination.Tests.Recipes.Pooling;
using Coordination.Work;

namespace Coordination.Tests.Recipes;

/// <summary>A write is done, its answer is lost, and then the client loses its rights.</summary>
public sealed class LateRefusalTests
{
    private readonly InMemoryClient _world = new();
    private readonly ObstructedTransport _server;
    private readonly BreakableTransport _link;
    private readonly CoordinationClient _client;

    public LateRefusalTests()
    {
        _server = new ObstructedTransport(_world.Ensemble.Transport);
        _link = new BreakableTransport(_server, isReplayed: false);
        _client = _world.ConnectOver(_link);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void The_creation_of_a_map_is_unknown(bool mayWrite) => AssertUnknown(
        () => _client.Placement("/p").CreateAsync(Racks.Map(groups: 16)).AsTask(),
        static request => request is CreateRequest { Data.IsEmpty: false }, mayWrite);

    [Theory, InlineData(false), InlineData(true)]
    public void A_change_of_a_map_is_unknown(bool mayWrite)
    {
        PlacementCluster cluster = _client.Placement("/p");
        _world.Finish(cluster.CreateAsync(Racks.Map(groups: 16)));

        AssertUnknown(() => cluster.ChangeAsync(map => map.With(DeviceStanding.Out, 3)).AsTask(), IsWrite, mayWrite);
    }

    [Fact]
    public void The_update_of_a_device_is_unknown_and_its_old_description_stays()
    {
        PlacementCluster cluster = _client.Placement("/p");
        _world.Finish(cluster.CreateAsync(Racks.Map(groups: 16)));
        var before = new DeviceDescription { Id = 1 };
        DeviceRegistration device = _world.Finish(_world.Finish(cluster.JoinAsync()).RegisterAsync(before));

        AssertUnknown(() => device.UpdateAsync(new DeviceDescription { Id = 1 }).AsTask(), IsWrite, mayWrite: false);

        Assert.Same(before, device.Description);
    }

    [Theory, InlineData(1, false), InlineData(1, true), InlineData(2, false)]
    public void The_completion_of_an_item_is_unknown(int attempt, bool mayWrite)
    {
        QueueItem item = Take(attempt);

        AssertUnknown(() => item.CompleteAsync().AsTask(), IsWrite, mayWrite);
    }

    [Fact]
    public void An_item_that_is_given_back_for_later_is_not_given_out_before()
    {
        QueueItem item = Take(attempt: 1);

        Task<bool> retry = Interrupt(() => item.RetryAfterAsync(TimeSpan.FromHours(1)).AsTask(), IsWrite, false);

        Assert.True(_world.Finish(new ValueTask<bool>(retry)));
        Assert.Null(_world.Finish(_world.Connect().Queue("/q").TryTakeAsync()));
    }

    [Fact]
    public void A_put_that_is_done_needs_no_new_place_in_line()
    {
        DistributedQueue other = _world.Connect().Queue("/q");
        _world.Finish(other.PutAsync("a"));
        ValueTask put = _client.Queue("/q", new QueueOptions { Capacity = 1 }).PutAsync("b");
        QueueItem first = _world.Finish(other.TakeAsync());
        _server.LosesAnswer = IsWrite;
        _world.Finish(first.CompleteAsync());
        Assert.Equal("b", _world.Finish(other.TakeAsync()).GetText());

        _server.LosesAnswer = null;
        _server.Refuses = static request => IsWrite(request) ? ErrorCode.NoAuth : null;
        _world.Finish(_world.Connect(options => options.Resume = _client.Session.Ticket).DisposeAsync());
        Reconnect();

        _world.Finish(put);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_hand_over_is_unknown(bool mayWrite)
    {
        Leadership first = _world.Finish(_client.Election("/e").WaitAsync());
        ValueTask<Leadership> second = _world.Connect().Election("/e").WaitAsync();
        _world.Clock.RunPosted();

        AssertUnknown(() => first.HandOverAsync().AsTask(), IsWrite, mayWrite);

        Assert.True(_world.Finish(second).IsHeld);
    }

    [Fact]
    public void A_hand_over_is_unknown_if_only_the_release_after_it_is_refused()
    {
        Leadership first = _world.Finish(_client.Election("/e").WaitAsync());
        ValueTask<Leadership> second = _world.Connect().Election("/e").WaitAsync();
        _world.Clock.RunPosted();
        _server.Refuses = static request => request is DeleteRequest ? ErrorCode.NoAuth : null;

        Assert.IsType<OutcomeUnknownException>(_world.Fails(new ValueTask(first.HandOverAsync().AsTask())));
        Assert.True(_world.Finish(second).IsHeld);
    }

    [Fact]
    public void A_hand_over_that_is_cancelled_during_the_release_says_at_once_that_it_is_done()
    {
        Leadership first = _world.Finish(_client.Election("/e").WaitAsync());
        ValueTask<Leadership> second = _world.Connect().Election("/e").WaitAsync();
        _world.Clock.RunPosted();
        _server.LosesAnswer = static request => request is DeleteRequest;
        using var stop = new CancellationTokenSource();
        ValueTask<bool> handOver = first.HandOverAsync(stop.Token);
        Assert.True(_world.Finish(second).IsHeld);
        Assert.False(handOver.IsCompleted);

        _world.Clock.Post(stop.Cancel);

        Assert.True(_world.Finish(handOver));
    }

    [Fact]
    public void A_hand_over_that_is_refused_at_once_stays_refused()
    {
        Leadership first = _world.Finish(_client.Election("/e").WaitAsync());
        _server.Refuses = static request => IsRead(request) ? ErrorCode.NoAuth : null;

        Assert.Equal(ErrorCode.NoAuth, _world.Rejects(first.HandOverAsync()).Code);
    }

    [Fact]
    public void The_closing_of_a_barrier_is_unknown() =>
        AssertUnknown(() => _client.Barrier("/b").CloseAsync().AsTask(), IsWrite, mayWrite: false);

    [Fact]
    public void The_new_size_of_a_semaphore_is_unknown() => AssertUnknown(
        () => _client.Semaphore("/s", 1).ResizeAsync(2).AsTask(), static request => request is SetDataRequest, false);

    [Fact]
    public void The_new_size_of_a_semaphore_is_unknown_if_only_its_second_write_is_refused()
    {
        _world.Finish(_client.CreateAsync("/s", "1"u8.ToArray()));
        int count = 0;
        _server.Refuses = request => request is SetDataRequest && ++count > 1 ? ErrorCode.NoAuth : null;

        Assert.IsType<OutcomeUnknownException>(_world.Fails(_client.Semaphore("/s", 1).ResizeAsync(2)));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void The_resize_of_a_semaphore_outlasts_a_session_that_ends_after_a_lost_answer(bool mayWrite)
    {
        _server.LosesAnswer = static request => request is SetDataRequest;
        ValueTask resizing = _client.Semaphore("/s", 1).ResizeAsync(2);
        _world.Clock.RunPosted();
        (_server.LosesAnswer, _server.Holds) = (null, IsRead);
        _link.Break();
        Reconnect();
        Assert.False(resizing.IsCompleted);

        _server.Holds = null;
        _server.Refuses = request => IsWrite(request) && !mayWrite ? ErrorCode.NoAuth : null;
        _world.Finish(_world.Connect(options => options.Resume = _client.Session.Ticket).DisposeAsync());
        Reconnect();

        if (mayWrite)
            _world.Finish(resizing);
        else
            Assert.IsType<OutcomeUnknownException>(_world.Fails(resizing));
    }

    [Fact]
    public void The_removal_of_a_tenant_is_unknown()
    {
        ResourcePool pool = _client.ResourcePool("/pool");
        _world.Finish(pool.SetTenantAsync(new PoolTenant { Name = "a", Quota = BuiltPool.Cpu(4) }));

        AssertUnknown(() => pool.RemoveTenantAsync("a").AsTask(), IsWrite, mayWrite: false);
    }

    [Fact]
    public void The_drain_of_a_host_is_unknown_if_its_slices_cannot_be_followed()
    {
        _server.Refuses = static request => request is AddWatchRequest ? ErrorCode.NoAuth : null;

        Assert.IsType<OutcomeUnknownException>(_world.Fails(_client.ResourcePool("/pool").DrainAsync("h")));
    }

    [Fact]
    public void The_change_of_a_container_is_unknown()
    {
        ContainerRuns runs = _client.ContainerRuns();
        _world.Finish(runs.RequestAsync("h", RunnerWorld.Request()));

        AssertUnknown(() => runs.RequestAsync("h", RunnerWorld.Request(image: "web:2")).AsTask(), IsWrite, false);
    }

    [Fact]
    public void The_removal_of_a_container_is_unknown_if_its_host_cannot_be_followed()
    {
        ContainerRuns runs = _client.ContainerRuns();
        _world.Finish(runs.RequestAsync("h", RunnerWorld.Request()));
        _server.Refuses = static request => request is AddWatchRequest ? ErrorCode.NoAuth : null;

        Assert.IsType<OutcomeUnknownException>(_world.Fails(runs.RemoveAsync("h", "web-1")));
        Assert.Null(_world.Finish(_client.ExistsAsync("/containers/h/requests/web-1")));
    }

    [Fact]
    public void A_refusal_of_the_first_attempt_stays_a_refusal()
    {
        _server.Refuses = static request => IsWrite(request) ? ErrorCode.NoAuth : null;

        ValueTask<Zxid> request = _client.ContainerRuns().RequestAsync("h", RunnerWorld.Request());

        Assert.Equal(ErrorCode.NoAuth, _world.Rejects(request).Code);
    }

    private static bool IsWrite(IRequest request) =>
        request is CreateRequest or SetDataRequest or DeleteRequest or MultiRequest;

    private static bool IsRead(IRequest request) => request is GetDataRequest or ExistsRequest or MultiReadRequest;

    private QueueItem Take(int attempt)
    {
        DistributedQueue queue = _client.Queue("/q");
        _world.Finish(queue.PutAsync("a"));
        for (int i = 1; i < attempt; i++)
            _world.Finish(_world.Finish(queue.TakeAsync()).DisposeAsync());
        return _world.Finish(queue.TakeAsync());
    }

    private void AssertUnknown(Func<Task> begin, Func<IRequest, bool> isLost, bool mayWrite)
    {
        Exception failure = _world.Fails(new ValueTask(Interrupt(begin, isLost, mayWrite)));
        Assert.Equal(ErrorCode.NoAuth, Assert.IsType<OutcomeUnknownException>(failure).Code);
    }

    private T Interrupt<T>(Func<T> begin, Func<IRequest, bool> isLost, bool mayWrite)
        where T : Task
    {
        _server.LosesAnswer = isLost;
        T call = begin();
        _world.Clock.RunPosted();
        Assert.False(call.IsCompleted);
        _server.LosesAnswer = null;
        _server.Refuses = request => IsRead(request) || (IsWrite(request) && !mayWrite) ? ErrorCode.NoAuth : null;
        _link.Break();
        Reconnect();
        return call;
    }

    private void Reconnect()
    {
        _world.Clock.RunPosted();
        _world.PassUntilConnected(_client);
        _world.Clock.PassMs(1_000);
    }
}
