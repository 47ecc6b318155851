using Coordination.Recipes.Queues;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Queues;

/// <summary>A worker that avoids listings gets the same items as one that lists the queue each time.</summary>
public sealed class BacklogTests
{
    private static readonly ZPath Path = "/queues/a";

    private readonly InMemoryClient _world = new();
    private readonly CountingTransport _counts;
    private readonly CoordinationClient _other;
    private readonly DistributedQueue _queue;

    public BacklogTests()
    {
        _counts = new CountingTransport(_world.Ensemble.Transport);
        _queue = _world.ConnectOver(_counts).Queue(Path);
        _other = _world.Connect();
        _world.Finish(_queue.PutManyAsync([new byte[] { 1 }, new byte[] { 2 }, new byte[] { 3 }]));
    }

    [Fact]
    public void A_single_worker_drains_a_queue_with_one_listing()
    {
        const int count = 200;
        for (byte i = 4; i <= count; i++)
            Put(i);
        int before = _counts.Requests;

        int[] done = [.. Enumerable.Range(0, count).Select(_ => Work())];

        Assert.Equal(Enumerable.Range(1, count), done);
        Assert.Equal((1, (4 * count) + 1), (_counts.Lists, _counts.Requests - before));
        Assert.Null(_world.Finish(_queue.TryTakeAsync()));
    }

    [Fact]
    public void Priorities_order_the_backlog()
    {
        Put(4, priority: -1);
        Put(5, priority: -2);

        Assert.Equal((5, 4, 1), (Work(), Work(), Work()));
    }

    [Fact]
    public void An_urgent_item_that_is_put_meanwhile_is_the_next()
    {
        Work();
        Put(4, priority: -1);

        Assert.Equal(4, Work());
    }

    [Fact]
    public void An_item_that_becomes_due_takes_its_place()
    {
        Put(4, priority: -1, delayMs: 100);
        Assert.Equal((1, 2), (Work(), Work()));

        _world.Clock.PassMs(100);

        Assert.Equal(4, Work());
    }

    [Fact]
    public void An_item_that_the_worker_gives_back_is_the_next()
    {
        _world.Finish(_world.Finish(_queue.TakeAsync()).DisposeAsync());

        Assert.Equal(1, Work());
    }

    [Fact]
    public void An_item_that_is_retried_at_once_is_the_next()
    {
        _world.Finish(_world.Finish(_queue.TakeAsync()).RetryAfterAsync(TimeSpan.Zero));

        Assert.Equal(1, Work());
    }

    [Fact]
    public void An_item_that_another_worker_gives_back_is_the_next()
    {
        Put(4);
        QueueItem held = _world.Finish(_other.Queue(Path).TakeAsync());
        Assert.Equal((2, 3), (Work(), Work()));

        _world.Finish(held.DisposeAsync());

        Assert.Equal(1, Work());
    }

    [Fact]
    public void An_item_that_another_worker_retries_is_the_next_under_its_new_name()
    {
        QueueItem held = _world.Finish(_other.Queue(Path).TakeAsync());
        Assert.Equal(2, Work());

        _world.Finish(held.RetryAfterAsync(TimeSpan.FromMilliseconds(100)));
        _world.Clock.PassMs(100);

        Assert.Equal(1, Work());
    }

    [Fact]
    public void A_slow_worker_that_stands_in_line_is_not_passed()
    {
        ZPath slow = _world.Finish(_other.CreateAsync(Path / TakeRule.Label, default, CreateMode.EphemeralSequential));
        Work();
        _world.Finish(_other.SetAsync(slow, ReadOnlyMemory<byte>.Empty));

        Task<QueueItem> next = _queue.TakeAsync().AsTask();
        _world.Clock.RunPosted();

        Assert.False(next.IsCompleted);
    }

    [Fact]
    public void An_item_that_a_person_deletes_is_skipped()
    {
        Work();
        _world.Finish(_other.DeleteAsync(Path / Names()[0]));

        Assert.Equal(3, Work());
    }

    [Fact]
    public void A_queue_that_is_made_anew_with_the_same_names_is_listed()
    {
        Work();
        string[] names = Names();
        _world.Finish(_other.DeleteRecursiveAsync(Path));

        // Five znodes were created in the old queue too, so the next sequence number is the same.
        for (byte i = 4; i <= 6; i++)
            Put(i, priority: -1);
        foreach (string name in names)
            _world.Finish(_other.CreateAsync(Path / name, new byte[] { 0 }));

        Assert.Equal(4, Work());
    }

    /// <summary>The second take orders the backlog, so the clock is set back before or after that.</summary>
    [Theory, InlineData(1), InlineData(2)]
    public void An_item_waits_again_while_the_clock_is_set_back(int takenBefore)
    {
        var clock = new ShiftedClock(_world.Clock);
        DistributedQueue queue = _world.Connect(options => options.TimeProvider = clock).Queue(Path);
        for (byte i = 4; i <= 6; i++)
            Put(i, priority: -1, delayMs: 100);
        _world.Clock.PassMs(100);
        for (int i = 0; i < takenBefore; i++)
            Assert.Equal(4 + i, Work(queue));

        clock.Shift = TimeSpan.FromHours(-1);
        Assert.Equal((1, 2), (Work(queue), Work(queue)));

        clock.Shift = TimeSpan.Zero;
        Assert.Equal(4 + takenBefore, Work(queue));
    }

    [Theory, InlineData(true, true), InlineData(true, false), InlineData(false, true), InlineData(false, false)]
    public void A_take_without_an_answer_gets_its_item_once(bool hasArrived, bool isReplayed)
    {
        var link = new ObstructedTransport(_counts);
        var breakable = new BreakableTransport(link, isReplayed);
        CoordinationClient client = _world.ConnectOver(breakable);
        DistributedQueue queue = client.Queue(Path);
        Work(queue);
        link.LosesAnswer = static request => request is MultiRequest;
        link.Holds = request => !hasArrived && request is MultiRequest;
        ValueTask<QueueItem> taking = queue.TakeAsync();
        _world.Clock.RunPosted();
        Assert.Equal((false, 1), (taking.IsCompleted, _counts.Lists));

        link.LosesAnswer = link.Holds = null;
        breakable.Break();
        _world.Clock.RunPosted();
        _world.PassUntilConnected(client);

        QueueItem item = _world.Finish(taking);
        Assert.Equal((2, 1), (item.Data.Span[0], item.Attempt));
        Assert.True(_world.Finish(item.CompleteAsync()));
        Assert.Equal(3, Work(queue));
        Assert.Empty(Names());
    }

    private string[] Names() => [.. _world.Finish(_other.GetChildrenAsync(Path)).Names.Order(StringComparer.Ordinal)];

    private void Put(byte value, int priority = 0, int delayMs = 0) => _world.Finish(_other.Queue(Path).PutAsync(
        new[] { value }, new PutOptions { Priority = priority, Delay = TimeSpan.FromMilliseconds(delayMs) }));

    private int Work(DistributedQueue? queue = null)
    {
        QueueItem item = _world.Finish((queue ?? _queue).TakeAsync());
        Assert.True(_world.Finish(item.CompleteAsync()));
        return item.Data.Span[0];
    }

    /// <summary>Shifts the wall clock, but neither timestamps nor timers.</summary>
    private sealed class ShiftedClock(ManualClock inner) : TimeProvider, IWorkScheduler
    {
        public TimeSpan Shift { get; set; }

        public override long TimestampFrequency => inner.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => inner.GetUtcNow() + Shift;

        public override long GetTimestamp() => inner.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            inner.CreateTimer(callback, state, dueTime, period);

        public void Post(IThreadPoolWorkItem item) => inner.Post(item);
    }
}
