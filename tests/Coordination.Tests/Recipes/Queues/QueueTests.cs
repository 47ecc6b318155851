using System.Text;
using Coordination.Recipes.Queues;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Queues;

public sealed class QueueTests
{
    private static readonly ZPath Path = "/queues/a";

    private readonly InMemoryClient _world = new();

    [Fact]
    public void What_is_put_is_taken_in_its_order_and_done()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path);
        _world.Finish(queue.PutAsync(Bytes("a")));
        _world.Finish(queue.PutManyAsync([Bytes("b"), Bytes("c")]));
        _world.Finish(queue.PutAsync(Bytes("first"), new PutOptions { Priority = -1 }));

        List<string> taken = [];
        long last = 0;
        while (_world.Finish(queue.TryTakeAsync()) is { } item)
        {
            Assert.True(item.IsHeld && item.FencingToken > last);
            last = item.FencingToken;
            taken.Add(Text(item));
            Assert.True(_world.Finish(item.CompleteAsync()));
            Assert.False(item.IsHeld);
            _world.Finish(item.DisposeAsync());
        }

        Assert.Equal(["first", "a", "b", "c"], taken);
        Assert.Empty(_world.Finish(client.GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void Who_waits_gets_what_is_put_and_what_is_given_back()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        List<Task<QueueItem>> waiting =
            [.. Enumerable.Range(0, 4).Select(_ => _world.Connect().Queue(Path).TakeAsync().AsTask())];
        _world.Clock.RunPosted();

        _world.Finish(queue.PutAsync(Bytes("a")));
        QueueItem first = TakeOnly(waiting);
        _world.Finish(first.DisposeAsync());
        QueueItem second = TakeOnly(waiting);

        Assert.Equal(("a", 1), (Text(first), first.Attempt));
        Assert.Equal(("a", 2), (Text(second), second.Attempt));
        Assert.True(second.FencingToken > first.FencingToken);
    }

    [Fact]
    public void A_full_queue_refuses_or_makes_wait()
    {
        var options = new QueueOptions { Capacity = 2 };
        DistributedQueue queue = _world.Connect().Queue(Path, options);
        Assert.True(_world.Finish(queue.TryPutAsync(Bytes("a"))));
        Assert.True(_world.Finish(queue.TryPutAsync(Bytes("b"))));
        Assert.False(_world.Finish(queue.TryPutAsync(Bytes("c"))));
        ValueTask waiting = _world.Connect().Queue(Path, options).PutAsync(Bytes("c"));
        _world.Clock.RunPosted();
        QueueItem item = _world.Finish(queue.TakeAsync());
        _world.Clock.RunPosted();
        Assert.False(waiting.IsCompleted); // It is in the queue until it is done.

        Assert.True(_world.Finish(item.CompleteAsync()));

        _world.Finish(waiting);
        Assert.Equal("b", Text(_world.Finish(queue.TakeAsync())));
        Assert.Equal("c", Text(_world.Finish(queue.TakeAsync())));
    }

    [Fact]
    public void An_item_is_taken_though_the_first_two_in_line_do_nothing_and_keep_their_session()
    {
        Task[] stuck = Stick(static other => other.TakeAsync().AsTask());
        DistributedQueue queue = _world.Connect().Queue(Path);
        ValueTask<QueueItem> waiting = queue.TakeAsync();
        _world.Clock.RunPosted();

        _world.Finish(queue.PutAsync(Bytes("a")));
        PassSeconds(30);
        Assert.Equal("a", Text(_world.Finish(waiting)));
        _world.Finish(queue.PutAsync(Bytes("b")));

        Assert.Equal("b", Text(_world.Finish(queue.TakeAsync()))); // It does not wait for them again.
        Assert.All(stuck, static one => Assert.False(one.IsCompleted));
    }

    [Fact]
    public void An_item_is_put_though_the_first_two_that_wait_for_room_do_nothing_and_keep_their_session()
    {
        var options = new QueueOptions { Capacity = 1 };
        DistributedQueue queue = _world.Connect().Queue(Path, options);
        _world.Finish(queue.PutAsync(Bytes("a")));
        Task[] stuck = Stick(static other => other.PutAsync(Bytes("stuck")).AsTask(), options);
        ValueTask waiting = queue.PutAsync(Bytes("b"));
        _world.Clock.RunPosted();

        Assert.True(_world.Finish(_world.Finish(queue.TakeAsync()).CompleteAsync()));
        PassSeconds(30);

        _world.Finish(waiting);
        Assert.All(stuck, static one => Assert.False(one.IsCompleted));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void Puts_that_have_room_pass_waiting_batches_that_have_none(int batchCount)
    {
        DistributedQueue queue = _world.Connect().Queue(Path, new QueueOptions { Capacity = 4 });
        var four = new ReadOnlyMemory<byte>[4];
        _world.Finish(queue.PutManyAsync(four));
        Task[] batches = [.. Enumerable.Range(0, batchCount).Select(_ => queue.PutManyAsync(four).AsTask())];
        _world.Finish(queue.TakeAsync());
        Task[] singles = [.. Enumerable.Range(0, 4).Select(_ => queue.PutAsync(default).AsTask())];
        _world.Clock.RunPosted();

        for (int i = 0; i < 3; i++)
            Assert.True(_world.Finish(_world.Finish(queue.TakeAsync()).CompleteAsync()));
        PassSeconds((10 * (batchCount - 1)) + 1);

        Assert.Equal(3, singles.Count(static one => one.IsCompletedSuccessfully));
        Assert.All(batches, static one => Assert.False(one.IsCompleted));
    }

    [Fact]
    public void An_item_that_is_delayed_is_given_out_when_it_is_due()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync(Bytes("late"), new PutOptions { Delay = TimeSpan.FromSeconds(2) }));
        ValueTask<QueueItem> waiting = queue.TakeAsync();
        _world.Clock.PassMs(1_900);
        Assert.False(waiting.IsCompleted);

        _world.Clock.PassMs(200);

        Assert.Equal("late", Text(_world.Finish(waiting)));
    }

    [Fact]
    public void What_nobody_can_do_is_put_aside()
    {
        DistributedQueue queue = _world.Connect().Queue(Path, new QueueOptions { MostAttempts = 2 });
        _world.Finish(queue.PutManyAsync([Bytes("poison"), Bytes("b")]));
        for (int attempt = 1; attempt <= 2; attempt++)
        {
            QueueItem item = _world.Finish(queue.TakeAsync());
            Assert.Equal(("poison", attempt), (Text(item), item.Attempt));
            _world.Finish(item.DisposeAsync());
        }

        Assert.Equal("b", Text(_world.Finish(queue.TakeAsync())));
        Assert.Equal("poison", Encoding.UTF8.GetString(
            Assert.Single(_world.Finish(queue.GetPutAsideAsync())).Data.Span));
    }

    [Fact]
    public void What_can_be_put_can_be_taken_and_put_aside()
    {
        DistributedQueue queue = _world.Connect().Queue(Path, new QueueOptions { MostAttempts = 1 });
        (int accepted, int refused) = (1_048_300, 1 << 20);
        while (refused - accepted > 1)
        {
            int size = (accepted + refused) / 2;
            ValueTask put = _world.Connect().Queue($"/tried/{size}").PutAsync(new byte[size]);
            _world.Clock.RunPosted();
            (accepted, refused) = put.IsCompletedSuccessfully ? (size, refused) : (accepted, size);
        }

        _world.Finish(queue.PutManyAsync([new byte[accepted]]));
        _world.Finish(queue.PutAsync(Bytes("b")));
        QueueItem largest = _world.Finish(queue.TakeAsync());
        Assert.Equal(accepted, largest.Data.Length);
        _world.Finish(largest.DisposeAsync());

        Assert.Equal("b", Text(_world.Finish(queue.TakeAsync())));
        Assert.Equal(accepted, Assert.Single(_world.Finish(queue.GetPutAsideAsync())).Data.Length);
    }

    [Fact]
    public void Who_has_lost_a_large_item_to_another_can_do_nothing_with_it()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue other = _world.Connect().Queue(Path);
        _world.Finish(other.PutAsync(new byte[100_000]));
        QueueItem lost = _world.Finish(client.Queue(Path).TakeAsync());
        LoseSession(client);
        QueueItem taken = _world.Finish(other.TakeAsync());

        Assert.Equal((1, 2), (lost.Attempt, taken.Attempt));
        Assert.True(taken.FencingToken > lost.FencingToken);
        _world.Rejects(client.Transaction().Guarded(lost).Create("/late").CommitAsync());
        Assert.False(_world.Finish(lost.CompleteAsync()));
        Assert.True(_world.Finish(taken.CompleteAsync()));
        Assert.Empty(_world.Finish(client.GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void Who_has_lost_an_item_completes_it_only_while_nobody_has_taken_it_over()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue other = _world.Connect().Queue(Path);
        _world.Finish(other.PutManyAsync([Bytes("a"), Bytes("b")]));
        QueueItem[] lost =
            [_world.Finish(client.Queue(Path).TakeAsync()), _world.Finish(client.Queue(Path).TakeAsync())];
        LoseSession(client);
        Assert.All(lost, item => Assert.True(!item.IsHeld && item.Lost.IsCancellationRequested));
        QueueItem taken = _world.Finish(other.TakeAsync());

        Assert.Equal(("a", 2), (Text(taken), taken.Attempt));
        Assert.False(_world.Finish(lost[0].CompleteAsync()));
        Assert.True(_world.Finish(lost[1].CompleteAsync()));
        _world.Finish(lost[0].DisposeAsync());
        Assert.True(taken.IsHeld && _world.Finish(taken.CompleteAsync()));
        Assert.Null(_world.Finish(other.TryTakeAsync()));
    }

    [Fact]
    public void An_item_that_was_hidden_as_soon_as_it_was_taken_is_lost_when_it_is_deleted()
    {
        DistributedQueue queue = _world.Connect().Queue(Path);
        _world.Finish(queue.PutAsync(Bytes("a")));
        QueueItem item = _world.Finish(queue.TakeAsync());
        CoordinationClient person = _world.Connect();
        _world.Finish(person.SetAclAsync(item.Path, [new Acl(Permissions.Admin, AuthId.Anyone)]));
        _world.PassUntilLeasesFollow();
        Assert.True(item.IsHeld);

        _world.Finish(person.DeleteAsync(item.Path));
        PassSeconds(16);

        Assert.False(item.IsHeld);
    }

    [Fact]
    public void A_transaction_is_guarded_by_the_item_in_hand()
    {
        CoordinationClient client = _world.Connect();
        DistributedQueue queue = client.Queue(Path);
        _world.Finish(queue.PutAsync(Bytes("a")));
        QueueItem first = _world.Finish(queue.TakeAsync());
        _world.Finish(client.Transaction().Guarded(first).Create("/first").CommitAsync());
        _world.Finish(first.DisposeAsync());
        QueueItem second = _world.Finish(queue.TakeAsync());

        _world.Rejects(client.Transaction().Guarded(first).Create("/late").CommitAsync());
        _world.Finish(client.Transaction().Guarded(second).Create("/second").CommitAsync());
    }

    [Fact]
    public void Who_is_cancelled_while_it_waits_leaves_nothing_behind()
    {
        CoordinationClient client = _world.Connect();
        using var cancel = new CancellationTokenSource();
        ValueTask<QueueItem> waiting = client.Queue(Path).TakeAsync(cancel.Token);
        _world.Clock.RunPosted();

        cancel.Cancel();
        _world.Clock.RunPosted();

        Assert.True(waiting.IsCanceled);
        Assert.Empty(_world.Finish(client.GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void Arguments_are_checked()
    {
        CoordinationClient client = _world.Connect();

        Assert.Throws<ArgumentException>(() => client.Queue(ZPath.Root));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => client.Queue(Path, new QueueOptions { Capacity = QueueOptions.MostCapacity + 1 }));
        Assert.Throws<ArgumentOutOfRangeException>(() => client.Queue(Path, new QueueOptions { MostAttempts = 0 }));
        Assert.Throws<ArgumentException>(() => _world.Finish(client.Queue(Path).PutManyAsync([])));
    }

    // As if all threads of a process were blocked: it learns of nothing, and its heartbeats go on.
    private Task[] Stick(Func<DistributedQueue, Task> wait, QueueOptions? options = null)
    {
        var transport = new ObstructedTransport(_world.Ensemble.Transport);
        DistributedQueue queue = _world.ConnectOver(transport).Queue(Path, options);
        Task[] waiting = [wait(queue), wait(queue)];
        _world.Clock.RunPosted();
        transport.KeepsEvents = true;
        return waiting;
    }

    private void PassSeconds(int count)
    {
        for (int second = 0; second < count; second++)
            _world.Clock.PassMs(1_000);
    }

    // Somebody else takes the session over and closes it.
    private void LoseSession(CoordinationClient client)
    {
        SessionId lost = client.Session.Id;
        _world.Finish(_world.Connect(options => options.Resume = client.Session.Ticket).DisposeAsync());
        for (int i = 0; i < 1_000 && client.Session.Id == lost; i++)
            _world.Clock.PassMs(10);
        _world.PassUntilConnected(client);
    }

    private QueueItem TakeOnly(List<Task<QueueItem>> waiting)
    {
        _world.Clock.RunPosted();
        Task<QueueItem> taken = Assert.Single(waiting, one => one.IsCompleted);
        waiting.Remove(taken);
        return _world.Finish(new ValueTask<QueueItem>(taken));
    }

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static string Text(QueueItem item) => Encoding.UTF8.GetString(item.Data.Span);
}
