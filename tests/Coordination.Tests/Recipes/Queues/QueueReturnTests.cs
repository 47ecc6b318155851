using Coordination.Recipes.Queues;
using Coordination.Tests.Client;
using Coordination.Tests.Transports.Tcp;

namespace Coordination.Tests.Recipes.Queues;

/// <summary>Items that come back: later, or after they were put aside.</summary>
public sealed class QueueReturnTests
{
    private const int LargeBytes = 100_000;

    private static readonly ZPath Path = "/queues/a";

    private static readonly Acl[] Rights =
        [new(Permissions.All, AuthId.Anyone), new(Permissions.Read, new AuthId("ip", "10.0.0.1"))];

    private readonly InMemoryClient _world = new();

    [Theory]
    [InlineData(1)]
    [InlineData(LargeBytes)]
    public void An_item_is_tried_again_after_its_delay_as_one_more_attempt(int size)
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync(new byte[size]));
        for (int attempt = 1; attempt <= 3; attempt++)
        {
            QueueItem item = _world.Finish(queue.TakeAsync());
            Assert.Equal((attempt, size), (item.Attempt, item.Data.Length));

            Assert.True(_world.Finish(item.RetryAfterAsync(TimeSpan.FromSeconds(5))));

            Assert.False(item.IsHeld);
            _world.Clock.PassMs(4_900);
            Assert.Null(_world.Finish(queue.TryTakeAsync()));
            _world.Clock.PassMs(200);
        }

        Assert.True(_world.Finish(_world.Finish(queue.TakeAsync()).CompleteAsync()));
        Assert.Empty(_world.Finish(_world.Connect().GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void Others_get_their_turn_while_an_item_waits_and_it_comes_first_again_after_that()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync("first"));
        _world.Finish(queue.PutAsync("second"));
        _world.Finish(queue.PutAsync("third"));
        _world.Finish(_world.Finish(queue.TakeAsync()).RetryAfterAsync(TimeSpan.FromSeconds(5)));

        Assert.Equal("second", _world.Finish(queue.TakeAsync()).GetText());
        _world.Clock.PassMs(5_100);

        Assert.Equal("first", _world.Finish(queue.TakeAsync()).GetText());
    }

    [Fact]
    public void An_item_that_is_over_is_not_given_back_again()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync("a"));
        QueueItem item = _world.Finish(queue.TakeAsync());
        Assert.True(_world.Finish(item.CompleteAsync()));

        Assert.False(_world.Finish(item.RetryAfterAsync(TimeSpan.Zero)));
        Assert.IsType<ArgumentOutOfRangeException>(
            _world.Fails(new ValueTask(item.RetryAfterAsync(TimeSpan.FromSeconds(-1)).AsTask())));
        Assert.Null(_world.Finish(queue.TryTakeAsync()));
    }

    [Theory]
    [InlineData(-TimeSpan.TicksPerMillisecond)]
    [InlineData(long.MaxValue)]
    public void The_refusal_of_an_endless_delay_names_it(long ticks)
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync("a"));
        QueueItem item = _world.Finish(queue.TakeAsync());
        var options = new PutOptions { Delay = new TimeSpan(ticks) };

        Assert.Throws<ArgumentOutOfRangeException>("delay", () => _world.Finish(item.RetryAfterAsync(options.Delay)));
        var refused = Assert.Throws<ArgumentOutOfRangeException>(
            "options", () => _world.Finish(queue.PutAsync(new byte[1], options)));
        Assert.StartsWith("Delay is ", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_delay_that_is_too_long_is_refused_and_the_item_stays_in_hand()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync("a"));
        QueueItem item = _world.Finish(queue.TakeAsync());

        Assert.IsType<ArgumentOutOfRangeException>(
            _world.Fails(new ValueTask(item.RetryAfterAsync(TimeSpan.MaxValue).AsTask())));

        Assert.True(item.IsHeld);
        _world.Finish(item.DisposeAsync());
        Assert.Equal(2, _world.Finish(queue.TakeAsync()).Attempt);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(LargeBytes)]
    public void What_was_put_aside_comes_back_with_new_attempts(int size)
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path, new QueueOptions { MostAttempts = 1 });
        _world.Finish(queue.PutManyAsync([new byte[size], new byte[size]], new PutOptions { Priority = 3 }));
        PutAside(queue, count: 2);

        Assert.Equal(2, _world.Finish(queue.RequeueAllAsync()));

        Assert.Empty(_world.Finish(queue.GetPutAsideAsync()));
        for (int i = 0; i < 2; i++)
        {
            QueueItem item = _world.Finish(queue.TakeAsync());
            Assert.Equal((1, 3, size), (item.Attempt, item.Priority, item.Data.Length));
            Assert.True(_world.Finish(item.CompleteAsync()));
        }

        Assert.Empty(_world.Finish(client.GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void A_large_item_without_a_delay_goes_back_at_once()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync(new byte[LargeBytes]));

        Assert.True(_world.Finish(_world.Finish(queue.TakeAsync()).RetryAfterAsync(TimeSpan.Zero)));
        _world.Clock.PassMs(1);

        Assert.Equal(2, _world.Finish(queue.TakeAsync()).Attempt);
    }

    [Fact]
    public void An_item_keeps_its_rights_when_it_comes_back()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path, new QueueOptions { MostAttempts = 2 });
        _world.Finish(queue.PutAsync("a"));
        QueueItem item = _world.Finish(queue.TakeAsync());
        _world.Finish(client.SetAclAsync(item.Path, Rights));

        _world.Finish(item.RetryAfterAsync(TimeSpan.Zero));
        _world.Clock.PassMs(10);

        ZPath later = _world.Finish(queue.TakeAsync()).Path;
        Assert.Equal<Acl>(Rights, _world.Finish(client.GetAclAsync(later)).Acl);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(LargeBytes)]
    public void An_item_keeps_its_rights_when_it_is_put_aside(int size)
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path, new QueueOptions { MostAttempts = 1 });
        _world.Finish(queue.PutAsync(new byte[size]));
        QueueItem item = _world.Finish(queue.TakeAsync());
        _world.Finish(client.SetAclAsync(item.Path, Rights));
        _world.Finish(item.DisposeAsync());

        Assert.Null(_world.Finish(queue.TryTakeAsync()));

        ZPath putAside = Assert.Single(_world.Finish(queue.GetPutAsideAsync())).Path;
        Assert.Equal<Acl>(Rights, _world.Finish(client.GetAclAsync(putAside)).Acl);
    }

    [Fact]
    public async Task An_item_keeps_rights_that_do_not_fit_into_a_request_beside_it()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 128 << 10);
        await using CoordinationClient client = await world.ConnectAsync();
        DistributedQueue queue = client.Queue("/queue", new QueueOptions { MostAttempts = 1 });
        Acl[] rights =
        [
            new(Permissions.All, AuthId.Anyone),
            .. Enumerable.Range(0, 2_000).Select(static i =>
                new Acl(Permissions.Read, new AuthId("ip", $"10.0.{i / 200}.{i % 200}"))),
        ];
        await queue.PutAsync(new byte[LargeBytes]);
        await using (QueueItem item = await queue.TakeAsync())
            await client.SetAclAsync(item.Path, rights);

        Assert.Null(await queue.TryTakeAsync());

        ZNode putAside = Assert.Single(await queue.GetPutAsideAsync());
        Assert.Equal(LargeBytes, putAside.Data.Length);
        Assert.Equal<Acl>(rights, (await client.GetAclAsync(putAside.Path)).Acl);
    }

    [Fact]
    public void An_item_that_must_stay_aside_does_not_keep_the_others_there()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path, new QueueOptions { MostAttempts = 1 });
        _world.Finish(queue.PutAsync("a"));
        _world.Finish(queue.PutAsync("b"));
        PutAside(queue, count: 2);
        ZPath first = _world.Finish(queue.GetPutAsideAsync())[0].Path;
        Acl[] hidden = [new(Permissions.Read, AuthId.Anyone), new(Permissions.All, new AuthId("digest", "ann:hash"))];
        _world.Finish(client.SetAclAsync(first, hidden));

        Assert.Equal(ErrorCode.NoAuth, _world.Rejects(queue.RequeueAllAsync()).Code);

        Assert.Equal(first, Assert.Single(_world.Finish(queue.GetPutAsideAsync())).Path);
        Assert.Equal("b", _world.Finish(queue.TakeAsync()).GetText());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(LargeBytes)]
    public void What_was_put_aside_comes_back_once(int size)
    {
        DistributedQueue queue = _world.Connect().Queue(Path, new QueueOptions { MostAttempts = 1 });
        _world.Finish(queue.PutAsync(new byte[size]));
        PutAside(queue, count: 1);
        ZPath putAside = Assert.Single(_world.Finish(queue.GetPutAsideAsync())).Path;

        Assert.True(_world.Finish(queue.RequeueAsync(putAside)));
        Assert.False(_world.Finish(_world.Connect().Queue(Path).RequeueAsync(putAside)));

        Assert.True(_world.Finish(_world.Finish(queue.TakeAsync()).CompleteAsync()));
        Assert.Null(_world.Finish(queue.TryTakeAsync()));
        Assert.IsType<ArgumentException>(_world.Fails(new ValueTask(queue.RequeueAsync("/queues/a/x").AsTask())));
    }

    [Fact]
    public async Task Items_are_a_stream_and_one_that_is_not_completed_goes_back()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync("a"));
        _world.Finish(queue.PutAsync("b"));
        var taken = new List<(string Text, int Attempt)>();
        await using IAsyncEnumerator<QueueItem> items = queue.TakeAllAsync().GetAsyncEnumerator();

        for (int i = 0; i < 3; i++)
        {
            Assert.True(_world.Finish(items.MoveNextAsync()));
            taken.Add((items.Current.GetText(), items.Current.Attempt));
            if (i > 0)
                Assert.True(_world.Finish(items.Current.CompleteAsync()));
        }

        Assert.Equal([("a", 1), ("a", 2), ("b", 1)], taken);
    }

    private void PutAside(DistributedQueue queue, int count)
    {
        for (int i = 0; i < count; i++)
            _world.Finish(_world.Finish(queue.TakeAsync()).DisposeAsync());
        Assert.Null(_world.Finish(queue.TryTakeAsync()));
        Assert.Equal(count, _world.Finish(queue.GetPutAsideAsync()).Count);
    }
}
