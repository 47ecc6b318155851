using Coordination.Recipes.Containers.Running;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Containers.Running;

public sealed class CrowdedHostTests
{
    private readonly InMemoryClient _world = new();

    [Fact]
    public void Waits_for_many_containers_list_no_names()
    {
        var counts = new CountingTransport(_world.Ensemble.Transport);
        ContainerRuns runs = _world.ConnectOver(counts).ContainerRuns();
        string[] names = [.. Enumerable.Range(0, 50).Select(static i => $"web-{i}")];
        foreach (string name in names)
            _world.Finish(runs.RequestAsync("h", RunnerWorld.Request(name)));

        Task<ContainerRun?>[] waits = [.. names.Select(name => runs.WaitUntilSettledAsync("h", name).AsTask())];
        _world.Clock.RunPosted();
        Assert.DoesNotContain(waits, static wait => wait.IsCompleted);
        foreach (string name in names)
            _world.Finish(runs.RemoveAsync("h", name));

        Assert.All(waits, wait => Assert.Null(_world.Finish(new ValueTask<ContainerRun?>(wait))));
        Assert.Equal(0, counts.ListedNames);
    }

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
