using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Containers.Running.Deciding;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>What a job is given, and what its report tells.</summary>
public sealed class JobResultTests
{
    private const string Token = "COORDINATION_FENCING_TOKEN";

    private static readonly ContainerRequest Job = RunnerWorld.Request() with { Restart = ContainerRestart.Never };

    [Theory]
    [InlineData(0, null)]
    [InlineData(137, "The container used too much memory.")]
    public void A_lack_of_memory_that_the_job_has_survived_is_no_failure(int exitCode, string? failure)
    {
        var ended = new ContainerDetails { Id = "1", ExitCode = exitCode, WasOutOfMemory = true };

        Assert.Equal(failure, RunPast.FailureOf(ended, ContainerRestart.OnFailure));
    }

    [Fact]
    public Task A_health_check_without_a_command_is_refused() => RunnerWorld.RunAsync(world =>
        Assert.ThrowsAsync<ArgumentException>(() => world.AskAsync(
            Job with { Spec = Job.Spec with { HealthCheck = new() { Command = [] } } })));

    [Fact]
    public Task The_token_of_the_claim_replaces_one_of_the_spec() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();

        await world.AskAsync(Job with
        {
            Spec = Job.Spec with { Environment = new Dictionary<string, string> { [Token] = "1" } },
            Claim = new ContainerClaim { Id = "slice", FencingToken = 7 },
        });

        Assert.Equal("7", world.Container().Environment[Token]);
    });

    [Fact]
    public Task New_limits_do_not_erase_why_a_job_has_failed() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Job);
        string id = world.Container().Id;
        world.Engine.Die(id, exitCode: 3);
        await world.PassAsync(1);
        world.Engine.Remove(id);

        await world.AskAsync(Job with { Spec = Job.Spec with { Limits = new() { CpuMillis = 200 } } });

        (ContainerRunState state, ContainerReport report) = await world.SeeAsync();
        Assert.Equal(
            (ContainerRunState.Failed, "The container ended with exit code 3.", 1),
            (state, report.Problem, report.FailureCount));
    });

    [Fact]
    public Task A_container_that_waits_in_its_group_says_for_which() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Job with { Group = "g", Order = 1 });
        world.Engine.Die(world.Container().Id, exitCode: 1);
        await world.PassAsync(1);

        await world.Runs.RequestAsync(RunnerWorld.Host, RunnerWorld.Request("next") with { Group = "g", Order = 2 });
        await world.PassAsync(1);
        ContainerReport waiting = (await world.SeeAsync("next")).Report;
        await world.Runs.RemoveAsync(RunnerWorld.Host, Job.Name);
        await world.PassAsync(1);
        ContainerReport running = (await world.SeeAsync("next")).Report;

        Assert.Equal(
            (ContainerRunState.Pending, "It waits for 'web-1' of its group."), (waiting.State, waiting.Problem));
        Assert.Equal((ContainerRunState.Running, ""), (running.State, running.Problem));
    });
}
