using Coordination.Recipes.Containers.Running;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>A removal gets no answer, and is repeated over the next connection.</summary>
public sealed class RepeatedRemovalTests
{
    private readonly InMemoryClient _world = new();
    private readonly ObstructedTransport _server;
    private readonly BreakableTransport _link;
    private readonly CoordinationClient _client;
    private readonly ContainerRuns _other;

    public RepeatedRemovalTests()
    {
        _server = new ObstructedTransport(_world.Ensemble.Transport);
        _link = new BreakableTransport(_server, isReplayed: false);
        _client = _world.ConnectOver(_link);
        _other = _world.Connect().ContainerRuns();
        _world.Finish(_other.RequestAsync("h", RunnerWorld.Request()));
    }

    [Theory, InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public void A_newer_request_stays(bool isClaimed, bool arrives)
    {
        Task removal = BeginRemoval(isClaimed, arrives);
        Zxid revision = _world.Finish(_other.RequestAsync("h", RunnerWorld.Request(image: "web:2")));

        Repeat(removal);

        Assert.Equal(revision, Find()?.Revision);
    }

    [Theory, InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public void An_unchanged_request_is_taken_back(bool isClaimed, bool arrives)
    {
        Repeat(BeginRemoval(isClaimed, arrives));

        Assert.Null(Find());
    }

    private static bool IsDeletion(IRequest request) => request is DeleteRequest or MultiRequest;

    private ContainerRun? Find() => _world.Finish(_other.GetAsync()).Find("h", "web-1");

    private Task BeginRemoval(bool isClaimed, bool arrives)
    {
        _server.LosesAnswer = IsDeletion;
        _server.Holds = arrives ? null : IsDeletion;
        ContainerRuns runs = _client.ContainerRuns();
        Task removal = isClaimed
            ? runs.RemoveClaimedAsync("h", "web-1", fencingToken: 1).AsTask() : runs.RemoveAsync("h", "web-1").AsTask();
        _world.Clock.RunPosted();
        Assert.Equal(arrives, Find() is null);
        Assert.False(removal.IsCompleted);
        return removal;
    }

    private void Repeat(Task removal)
    {
        (_server.LosesAnswer, _server.Holds) = (null, null);
        _link.Break();
        _world.Clock.RunPosted();
        _world.PassUntilConnected(_client);
        _world.Finish(new ValueTask(removal));
    }
}
