using Coordination.Recipes.Election;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.VirtualIp;

public sealed class TreeTermTests
{
    [Fact]
    public void A_term_ends_for_a_better_candidate_after_broken_connections_have_ended_its_watch()
    {
        var world = new InMemoryClient();

        // A bare answer replays nothing. So the client reads what its watch has missed, and gives that up in the end.
        var transport = new ObstructedTransport(world.Ensemble.Transport)
        {
            Refuses = static request => request is SetWatchesRequest ? ErrorCode.Ok : null,
        };
        CoordinationClient client = world.ConnectOver(transport);
        world.Finish(client.Election("/ip").WaitAsync());
        var term = new TreeTerm(client, client.Election("/ip"), preempts: true);
        term.Compare(100);
        Task over = term.WaitAsync(CancellationToken.None);
        Task watch = client.WatchAsync("/ip").CountAsync().AsTask();
        world.Clock.RunPosted();

        transport.LosesAnswer = static request => request is ExistsRequest;
        _ = client.ExistsAsync("/ip").AsTask();
        PassUntil(watch);
        Assert.IsType<RequestRejectedException>(world.Fails(new ValueTask(watch)));
        (transport.LosesAnswer, transport.Refuses) = (null, null);
        _ = world.Connect().Election("/ip", new ElectionOptions { Priority = 200 }).WaitAsync().AsTask();
        PassUntil(over);

        Assert.True(over.IsCompletedSuccessfully);

        void PassUntil(Task task)
        {
            for (int step = 0; step < 6_000 && !task.IsCompleted; step++)
                world.Clock.PassMs(100);
        }
    }
}
