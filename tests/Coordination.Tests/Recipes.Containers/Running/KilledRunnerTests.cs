using Coordination.Recipes.Containers.Running;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>
/// A runner is killed at one moment after the other: before each of its calls takes effect, and before each answer.
/// The next runner goes on, and nothing is started twice.
/// </summary>
public sealed class KilledRunnerTests
{
    /// <summary>More than it takes to run one container and one job.</summary>
    private const int MostMoments = 60;

    /// <summary>More than it takes to remove one container.</summary>
    private const int MostMomentsOfRemoval = 12;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Nothing_is_started_twice_whenever_a_runner_is_killed()
    {
        for (int moment = 1; moment <= MostMoments; moment++)
            await RunAsync(moment);
    }

    [Theory, InlineData(0, ContainerRunState.Succeeded), InlineData(3, ContainerRunState.Failed)]
    public async Task A_job_stays_finished_if_its_runner_is_killed_while_it_removes_the_container(
        int exitCode, ContainerRunState end)
    {
        for (int moment = 1; moment <= MostMomentsOfRemoval; moment++)
            await RemoveAsync(moment, exitCode, end);
    }

    private static Task RemoveAsync(
        int fatalMoment, int exitCode, ContainerRunState end) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        var engine = new FakeEngine(simulation.TimeProvider) { Ends = _ => exitCode };
        SimulatedProcess first = simulation.Spawn("runner", process => KeepAsync(process, engine, 1_000 * Second));
        simulation.Spawn("scheduler", async process =>
        {
            ContainerRuns runs = process.Client.ContainerRuns();
            ZPath claim = await process.Client.CreateAsync("/claim");
            await runs.RequestAsync(RunnerWorld.Host, RunnerWorld.Request("job-1") with
            {
                Restart = ContainerRestart.Never,
                Claim = new ContainerClaim { Id = "slice-1", FencingToken = 1, Znode = claim },
            });
            await process.TimeProvider.DelayAsync(5 * Second);
            CrashAt(fatalMoment, first, engine, latency: Second / 10);

            await process.Client.DeleteAsync(claim);
            await process.TimeProvider.DelayAsync(5 * Second);
            first.Crash();
            await process.Client.CreateAsync(claim);
            simulation.Restart(first, later => KeepAsync(later, engine, 20 * Second));
            await process.TimeProvider.DelayAsync(15 * Second);

            Assert.Single(engine.Acts, "start job-1");
            Assert.Equal(end, (await runs.GetAsync()).Find(RunnerWorld.Host, "job-1")?.State);
        });
        await simulation.RunUntilQuietAsync();
    });

    private static Task RunAsync(int fatalMoment) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        var engine = new FakeEngine(simulation.TimeProvider)
        {
            Ends = static started => started.Name == "job-1" ? 0 : null,
        };
        SimulatedProcess first = simulation.Spawn("runner", process => KeepAsync(process, engine, 1_000 * Second));
        CrashAt(fatalMoment, first, engine, latency: TimeSpan.Zero);
        simulation.Spawn("scheduler", async process =>
        {
            ContainerRuns runs = process.Client.ContainerRuns();
            await runs.RequestAsync(RunnerWorld.Host, RunnerWorld.Request("web-1", "new:1"));
            await runs.RequestAsync(
                RunnerWorld.Host, RunnerWorld.Request("job-1") with { Restart = ContainerRestart.OnFailure });
            await process.TimeProvider.DelayAsync(5 * Second);
            first.Crash(); // If it has not come so far.
            simulation.Restart(first, later => KeepAsync(later, engine, 20 * Second));
            await process.TimeProvider.DelayAsync(15 * Second);

            ContainerRunView view = await runs.GetAsync();
            Assert.Equal(ContainerRunState.Running, view.Find(RunnerWorld.Host, "web-1")?.State);
            Assert.Equal(ContainerRunState.Succeeded, view.Find(RunnerWorld.Host, "job-1")?.State);
            Assert.Equal(["end job-1", "start job-1", "start web-1"], engine.Acts.Order(StringComparer.Ordinal));
        });
        await simulation.RunUntilQuietAsync();
    });

    private static void CrashAt(int fatalMoment, SimulatedProcess runner, FakeEngine engine, TimeSpan latency)
    {
        int moment = 0;
        engine.Latency = () =>
        {
            if (++moment == fatalMoment)
                runner.Crash();
            return latency;
        };
    }

    private static async Task KeepAsync(SimulatedProcess process, FakeEngine engine, TimeSpan time)
    {
        engine.Clock = process.TimeProvider;
        await using ContainerRunner runner =
            ContainerRunner.Start(process.Client, engine, RunnerWorld.Options());
        await process.TimeProvider.DelayAsync(time);
    }
}
