using Coordination.Recipes.Internal;
using Coordination.Recipes.Queues;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>ZooKeeper closes the connection without an answer if a request is longer than its limit.</summary>
public sealed class OverlongWriteTests
{
    private static readonly ZPath Path = "/recipe";

    private readonly InMemoryClient _world = new();
    private readonly ObstructedTransport _obstructed;
    private readonly BreakableTransport _transport;
    private readonly CoordinationClient _client;

    public OverlongWriteTests()
    {
        _obstructed = new ObstructedTransport(_world.Ensemble.Transport);
        _transport = new BreakableTransport(_obstructed, isReplayed: false);
        _client = _world.ConnectOver(_transport);
    }

    [Fact]
    public void Items_that_break_every_connection_are_reported_and_the_queue_works_on()
    {
        DistributedQueue queue = _client.Queue(Path);
        _world.Finish(queue.PutAsync("a"u8.ToArray()));
        _obstructed.Holds = static request => request is MultiRequest { Operations.Count: > 2 };

        CheckGivenUp(queue.PutManyAsync([new byte[1_000], new byte[1_000]]).AsTask());

        _world.Finish(queue.PutAsync("b"u8.ToArray()));
        Assert.Equal(2, _world.Finish(_client.GetChildrenAsync(Path)).Names.Count);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_take_reports_it_and_leaves_the_item_to_others(bool isSetApart)
    {
        DistributedQueue other = _world.Connect().Queue(Path);
        _world.Finish(other.PutAsync(new byte[isSetApart ? RequestRoom.Shared + 1 : 2_000]));
        _obstructed.Holds = request => isSetApart ? request is SetDataRequest : request is MultiRequest;

        CheckGivenUp(_client.Queue(Path).TakeAsync().AsTask());

        Assert.Equal(1, _world.Finish(other.TakeAsync()).Attempt);
    }

    [Fact]
    public void So_does_a_take_that_puts_the_item_aside()
    {
        DistributedQueue queue = _client.Queue(Path, new QueueOptions { MostAttempts = 1 });
        _world.Finish(queue.PutAsync(new byte[2_000]));
        _world.Finish(_world.Finish(queue.TakeAsync()).DisposeAsync());
        _obstructed.Holds = static request => request is MultiRequest;

        CheckGivenUp(queue.TakeAsync().AsTask());
    }

    [Fact]
    public void The_last_party_of_a_large_barrier_reports_it()
    {
        const int Parties = 30;
        for (int i = 1; i < Parties; i++)
            _ = _world.Connect().DoubleBarrier(Path, Parties).EnterAsync().AsTask();
        _world.Clock.RunPosted();
        _obstructed.Holds = static request => request is MultiRequest { Operations.Count: >= Parties };

        CheckGivenUp(_client.DoubleBarrier(Path, Parties).EnterAsync().AsTask());
    }

    private void CheckGivenUp(Task call)
    {
        for (int i = 0; i < 20 && !call.IsCompleted; i++)
        {
            _world.Clock.RunPosted();
            _transport.Break();
            _world.Clock.RunPosted();
            _world.PassUntilConnected(_client);
        }

        Exception unknown = Assert.IsType<OutcomeUnknownException>(call.Exception?.InnerException);
        Assert.Contains("jute.maxbuffer", unknown.Message, StringComparison.Ordinal);
    }
}
