using Coordination.Recipes.Containers.Running;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Containers.Running;

public sealed class CrowdedHostTests
{
    private readonly InMemoryClient _world = new();

    [Fact]
    public void Waits_for_a_container_read_no_other_one()
    {
        var server = new ObstructedTransport(_world.Ensemble.Transport);
        ContainerRuns runs = _world.ConnectOver(server).ContainerRuns();
        CoordinationClient other = _world.Connect();
        _world.Finish(runs.RequestAsync("h", RunnerWorld.Request()));
        _world.Finish(runs.RequestAsync("h", RunnerWorld.Request("db-1")));
        _world.Finish(other.CreateAsync("/containers/h/reports", "{}"u8.ToArray()));
        _world.Finish(other.CreateAsync("/containers/h/reports/db-1", "{}"u8.ToArray()));
        var read = new List<string>();
        server.Refuses = request =>
        {
            IReadOnlyList<IRequest> parts = request is MultiReadRequest many ? many.Operations : [request];
            read.AddRange(parts.OfType<GetDataRequest>().Select(static one => one.Path.Value));
            return null;
        };

        ValueTask<ContainerRun?> waiting = runs.WaitUntilSettledAsync("h", "web-1");
        _world.Clock.RunPosted();
        _world.Finish(other.ContainerRuns().RequestAsync("h", RunnerWorld.Request("db-2")));
        _world.Finish(runs.RemoveAsync("h", "web-1"));

        Assert.Null(_world.Finish(waiting));
        Assert.Contains("/containers/h/requests/web-1", read);
        Assert.DoesNotContain(read, static path => path.Contains("/db-", StringComparison.Ordinal));
    }
}
