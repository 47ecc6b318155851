using Coordination.Recipes.Containers.Running;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>A request is taken back a moment after it was made, before the host has reported anything.</summary>
public sealed class HastyRemovalTests
{
    private const int LongestStayMs = 200;
    private const int StepMs = 5;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(20);

    private bool _isOver;

    [Fact]
    public Task A_removal_ends_when_no_container_is_left_and_none_follows() => Simulation.RunAsync(
        1,
        Served(async simulation =>
        {
            var engine = new FakeEngine(simulation.TimeProvider);
            simulation.Spawn("host", process => KeepAsync(process, engine));
            simulation.Spawn("scheduler", process => AskAsync(process, engine));
            await simulation.RunUntilQuietAsync();
        }));

    private async Task KeepAsync(SimulatedProcess process, FakeEngine engine)
    {
        process.Transport.Faults = new Faults { MinLatency = Latency, MaxLatency = Latency };
        engine.Clock = process.TimeProvider;
        await using ContainerRunner runner =
            ContainerRunner.Start(process.Client, engine, RunnerWorld.Options());
        while (!_isOver)
            await process.TimeProvider.DelayAsync(Second);
    }

    private async Task AskAsync(SimulatedProcess process, FakeEngine engine)
    {
        ContainerRuns runs = process.Client.ContainerRuns();
        await process.TimeProvider.DelayAsync(Second);
        for (int stayMs = 0; stayMs < LongestStayMs; stayMs += StepMs)
        {
            await runs.RequestAsync(RunnerWorld.Host, RunnerWorld.Request());
            await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(stayMs));
            await runs.RemoveAsync(RunnerWorld.Host, "web-1");
            int actCount = engine.Acts.Count;
            Assert.Empty(engine.All);

            await process.TimeProvider.DelayAsync(Second);
            Assert.Equal(actCount, engine.Acts.Count);
        }

        Assert.NotEmpty(engine.Acts); // Else all requests were taken back before the host saw them.
        _isOver = true;
    }
}
