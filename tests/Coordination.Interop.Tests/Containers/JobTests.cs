using System.Text;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;
using Coordination.Tests.Samples.Commands;

namespace Coordination.Interop.Tests.Containers;

/// <summary>What a runner gives to the jobs of a real engine, and what it reports of them.</summary>
[Collection(OneHostCollection.Name)]
public sealed class JobTests(SharedHost host)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public Task A_health_check_without_a_command_never_reaches_the_engine() => RunAsync("unchecked", async world =>
    {
        ContainerRequest job = Job("unchecked", "/bin/busybox sleep 1000000");
        var check = new ContainerHealthCheck { Command = [], Interval = TimeSpan.FromMilliseconds(100) };
        ContainerRequest empty = job with { Spec = job.Spec with { HealthCheck = check } };
        await Assert.ThrowsAsync<ArgumentException>(() => world.AskAsync(empty));
        await Assert.ThrowsAsync<ArgumentException>(() => world.Engine.CreateAsync(empty.Spec, Token).AsTask());

        // Another client may write such a request by itself.
        await world.AskAsync(job);
        await world.Client.SetAsync(
            $"/containers/{world.Host}/requests/{job.Name}",
            Encoding.UTF8.GetBytes($$"""
                { "v": 1, "spec": { "image": "{{TestImage.Name}}", "network": "none", "healthCheck": {} } }
                """));
        ContainerRun? run = await world.Runs.WaitUntilSettledAsync(world.Host, job.Name, Token);

        Assert.Equal(
            (ContainerRunState.Refused, "The health check of the container 'unchecked' has no command."),
            (run?.State, run?.Report?.Problem));
        await world.Engine.PingAsync(Token);
    });

    [Fact]
    public Task A_job_that_survives_a_lack_of_memory_runs_once() => RunAsync("survivor", async world =>
    {
        ContainerRequest job = Job(
            "survivor",
            "trap 'exit 0' USR1; echo begun; (x=aaaa; while :; do x=$x$x; done); /bin/busybox sleep 1000000 & wait");
        await RecipeEvents.PatientlyAsync(async late =>
        {
            await using IAsyncEnumerator<EngineEvent> events = await world.Engine.SubscribeAsync(late);
            await world.AskAsync(job with
            {
                Spec = job.Spec with { Limits = new ContainerLimits { MemoryBytes = 16 << 20 } },
                Restart = ContainerRestart.OnFailure,
            });
            while (await events.MoveNextAsync() && events.Current.Kind != EngineEventKind.OutOfMemory)
            {
                // The job ends only when the engine knows that its child was killed.
            }

            return true;
        });

        await world.Engine.KillAsync(job.Name, "SIGUSR1", Token);
        ContainerReport report = await world.WaitForEndAsync(job.Name);

        Assert.Equal((ContainerRunState.Succeeded, 0, ""), (report.State, report.FailureCount, report.Problem));
        Assert.True((await world.Engine.InspectAsync(job.Name, Token))?.WasOutOfMemory);
        Assert.Single(await world.Engine.ReadLogsAsync(job.Name).ToListAsync(Token), line => line.Text == "begun");
    });

    [Fact]
    public Task A_job_gets_the_token_of_its_claim_and_keeps_its_reason() => RunAsync("claimed", async world =>
    {
        ContainerRequest job = Job("claimed", "exit $COORDINATION_FENCING_TOKEN");
        job = job with
        {
            Spec = job.Spec with
            {
                Environment = new Dictionary<string, string> { ["COORDINATION_FENCING_TOKEN"] = "1" },
            },
            Claim = new ContainerClaim { Id = "slice", FencingToken = 7 },
        };
        await world.AskAsync(job);
        ContainerReport failed = await world.WaitForEndAsync(job.Name);
        Assert.Equal(7, failed.ExitCode);

        await world.Engine.RemoveAsync(failed.ContainerId, force: true);
        await world.AskAsync(job with { Spec = job.Spec with { Limits = new ContainerLimits { CpuMillis = 200 } } });
        ContainerReport later = await world.WaitForEndAsync(job.Name);

        Assert.Equal(
            (ContainerRunState.Failed, "The container ended with exit code 7.", 1),
            (later.State, later.Problem, later.FailureCount));
    });

    [Fact]
    public Task A_job_that_waits_in_its_group_says_for_which() => RunAsync("second", async world =>
    {
        await world.AskAsync(Job("first", "exit 1") with { Group = "g", Order = 1 });
        await world.WaitForEndAsync("first");

        await world.AskAsync(Job("second", "exit 0") with { Group = "g", Order = 2 });
        ContainerReport waiting = await world.WaitForAsync("second", static report => report.Problem != "");
        await world.Runs.RemoveAsync(world.Host, "first", Token);
        ContainerReport ended = await world.WaitForEndAsync("second");

        Assert.Equal(
            (ContainerRunState.Pending, "It waits for 'first' of its group."), (waiting.State, waiting.Problem));
        Assert.Equal((ContainerRunState.Succeeded, ""), (ended.State, ended.Problem));
    });

    private static ContainerRequest Job(string name, string script) => new()
    {
        Name = name,
        Spec = TestImage.SpecOf(name) with { Command = ["sh", "-c", script] },
        Restart = ContainerRestart.Never,
    };

    /// <summary>Runs a test with a runner of its own. The runner's host has the name of the job that is left.</summary>
    private async Task RunAsync(string name, Func<World, Task> test)
    {
        AgentLab lab = await host.GetAsync();
        await using CoordinationClient client = await lab.ConnectAsync();
        await using ContainerRunner runner =
            ContainerRunner.Start(client, lab.Engine.Client, new ContainerRunnerOptions { Host = name });
        var world = new World(client, lab.Engine.Client, name);
        await test(world);
        await world.Runs.RemoveAsync(name, name, Token);
    }

    private sealed record World(CoordinationClient Client, IContainerEngine Engine, string Host)
    {
        public ContainerRuns Runs => Client.ContainerRuns();

        public async Task AskAsync(ContainerRequest request) => await Runs.RequestAsync(Host, request, Token);

        /// <summary>Waits until a job has ended, or has failed for the first time.</summary>
        public Task<ContainerReport> WaitForEndAsync(string name) => WaitForAsync(name, static report =>
            report.State is ContainerRunState.Succeeded or ContainerRunState.Failed || report.FailureCount > 0);

        /// <summary>Waits for a report about the present request.</summary>
        public Task<ContainerReport> WaitForAsync(string name, Func<ContainerReport, bool> isWanted) =>
            RecipeEvents.PatientlyAsync(late => Runs.WatchAsync(late)
                .Select(view => view.Find(Host, name))
                .Select(static run => run?.Report?.Revision == run?.Revision ? run?.Report : null)
                .OfType<ContainerReport>()
                .FirstAsync(isWanted, late)
                .AsTask());
    }
}
