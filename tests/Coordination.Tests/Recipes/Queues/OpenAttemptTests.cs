using Coordination.Recipes.Queues;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Transports;

namespace Coordination.Tests.Recipes.Queues;

/// <summary>A transaction got no answer, and may still take effect.</summary>
public sealed class OpenAttemptTests
{
    private static readonly ZPath Path = "/queues/a";

    private readonly InMemoryClient _world = new();

    [Fact]
    public void A_put_that_may_still_happen_keeps_its_room_when_another_begins_to_wait()
    {
        var link = new ObstructedTransport(_world.Ensemble.Transport)
        {
            Refuses = static request => request is MultiRequest ? ErrorCode.ConnectionLoss : null,
            Holds = static request => request is SyncRequest,
        };
        var options = new QueueOptions { Capacity = 2 };
        DistributedQueue other = _world.Connect().Queue(Path, options);
        _world.Finish(other.PutAsync("a"));
        ValueTask<bool> inDoubt = _world.ConnectOver(link).Queue(Path, options).TryPutAsync(new byte[1]);
        _world.Clock.RunPosted();

        Task waiting = other.PutManyAsync([new byte[1], new byte[1]]).AsTask();
        _world.Clock.RunPosted();
        Assert.False(inDoubt.IsCompleted || waiting.IsCompleted);
        link.Refuses = null;
        link.Release();
        _world.Clock.PassMs(1_000);

        Assert.True(_world.Finish(inDoubt));
    }

    [Fact]
    public void A_completion_that_takes_effect_between_two_looks_is_reported()
    {
        var link = new ObstructedTransport(_world.Ensemble.Transport);
        DistributedQueue queue = _world.ConnectOver(link).Queue(Path);
        _world.Finish(queue.PutAsync("a"));
        _world.Finish(_world.Finish(queue.TakeAsync()).DisposeAsync());
        QueueItem item = _world.Finish(queue.TakeAsync());
        MultiRequest? late = null;
        link.Refuses = request => late is null && (late = request as MultiRequest?) is not null
            ? ErrorCode.ConnectionLoss : null;
        link.Holds = request => late is not null && request is ExistsRequest;
        ValueTask<bool> completing = item.CompleteAsync();
        _world.Clock.RunPosted();

        using ITransportConnection old = _world.Ensemble.Transport.Open(new RecordingSink());
        old.Connect(new ConnectRequest(SessionId.None, default, 10_000, Zxid.None, AcceptsReadOnly: false));
        _world.Clock.RunPosted();
        old.Send(default, Assert.NotNull(late));
        _world.Clock.RunPosted();
        link.Release();
        _world.Clock.PassMs(1_000);

        Assert.True(_world.Finish(completing));
    }
}
