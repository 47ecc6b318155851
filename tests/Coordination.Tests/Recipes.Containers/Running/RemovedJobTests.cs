using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>Somebody removes a container before the runner has seen how it ended.</summary>
public sealed class RemovedJobTests
{
    private static readonly ContainerRequest Job = RunnerWorld.Request() with { Restart = ContainerRestart.Never };

    [Theory]
    [InlineData(ContainerRestart.Never, ContainerRunState.Failed, 1)]
    [InlineData(ContainerRestart.OnFailure, ContainerRunState.Running, 2)]
    public Task A_container_that_is_removed_by_force_follows_its_restart_policy(
        ContainerRestart restart, ContainerRunState expected, int startCount) => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Job with { Restart = restart });

        await world.Engine.RemoveAsync("web-1", force: true);
        await world.PassAsync(5);

        Assert.Equal((expected, startCount), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task A_job_that_is_removed_between_two_runners_is_not_started_again() => RunnerWorld.RunAsync(async world =>
    {
        await using (world.Start())
            await world.AskAsync(Job);
        world.Engine.Die(world.Container().Id);
        world.Engine.Remove(world.Container().Id);

        await using ContainerRunner later = world.Start();
        await world.PassAsync(5);

        (ContainerRunState state, ContainerReport report) = await world.SeeAsync();
        Assert.Equal((ContainerRunState.Failed, 1), (state, StartCountOf(world)));
        Assert.Equal("The container was removed before the runner saw how it ended.", report.Problem);
    });

    [Fact]
    public Task A_job_that_is_replaced_starts_anew() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Job);

        ContainerRun next = await world.AskAsync(Job with { Spec = Job.Spec with { Command = ["again"] } });

        Assert.Equal((ContainerRunState.Running, 2), (next.State, StartCountOf(world)));
    });

    [Fact]
    public Task A_job_that_was_stopped_with_its_claim_starts_anew_with_it() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        ZPath claim = await world.Client.CreateAsync("/slice");
        await world.AskAsync(Job with { Claim = new ContainerClaim { Id = "slice-1", Znode = claim } });

        await world.Client.DeleteAsync(claim);
        await world.PassAsync(1);
        await world.Client.CreateAsync(claim);
        await world.PassAsync(1);

        Assert.Equal((ContainerRunState.Running, 2), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Theory, InlineData(true, 0), InlineData(false, 1)]
    public Task Neither_a_lost_engine_nor_another_order_hides_the_start_from_the_next_runner(
        bool losesEngine, int order) => RunnerWorld.RunAsync(async world =>
    {
        await using (world.Start())
        {
            await world.AskAsync(Job);
            if (losesEngine)
                world.Engine.Crash();
            await world.PassAsync(1);
        }

        world.Engine.IsDown = false;
        await world.Engine.RemoveAsync("web-1", force: true);
        await world.Runs.RequestAsync(RunnerWorld.Host, Job with { Order = order });
        await using ContainerRunner later = world.Start();
        await world.PassAsync(5);

        Assert.Equal((ContainerRunState.Failed, 1), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task A_start_counts_before_an_inspection_has_shown_it() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        world.Engine.Fails = () => StartCountOf(world) == 1;
        await world.Runs.RequestAsync(RunnerWorld.Host, Job);
        await world.PassAsync(1);

        world.Engine.Die(world.Container().Id);
        world.Engine.Remove(world.Container().Id);
        world.Engine.Fails = null;
        await world.PassAsync(15);

        Assert.Equal((ContainerRunState.Failed, 1), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task A_start_counts_if_its_answer_is_lost() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        world.Engine.Ends = started =>
        {
            world.Engine.Ends = null;
            world.Engine.Remove(started.Id);
            throw new ContainerEngineException(ContainerEngineError.Unreachable, "The answer is lost.");
        };

        await world.Runs.RequestAsync(RunnerWorld.Host, Job);
        await world.PassAsync(15);

        Assert.Equal((ContainerRunState.Failed, 1), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task The_container_of_an_earlier_request_is_no_start_of_a_new_one() => RunnerWorld.RunAsync(async world =>
    {
        await using (world.Start())
            await world.AskAsync(Job);
        await world.Runs.RemoveAsync(RunnerWorld.Host, Job.Name);
        await world.Runs.RequestAsync(RunnerWorld.Host, Job);
        await using (world.Start())
            await world.PassAsync(1);

        await using ContainerRunner third = world.Start();
        await world.PassAsync(1);
        world.Engine.Die(world.Container().Id);
        await world.PassAsync(5);

        Assert.Equal((ContainerRunState.Running, 2), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task A_job_starts_anew_if_its_claim_comes_back_during_the_stop() => RunnerWorld.RunAsync(async world =>
    {
        world.Engine.StopTime = TimeSpan.FromSeconds(3);
        await using ContainerRunner runner = world.Start();
        ZPath claim = await world.Client.CreateAsync("/slice");
        await world.AskAsync(Job with { Claim = new ContainerClaim { Id = "slice-1", Znode = claim } });

        await world.Client.DeleteAsync(claim);
        await world.PassAsync(1);
        await world.Client.CreateAsync(claim);
        await world.PassAsync(5);

        Assert.Equal((ContainerRunState.Running, 2), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    [Fact]
    public Task A_job_starts_anew_if_its_spec_comes_back_during_the_stop() => RunnerWorld.RunAsync(async world =>
    {
        world.Engine.StopTime = TimeSpan.FromSeconds(3);
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Job);

        await world.Runs.RequestAsync(RunnerWorld.Host, Job with { Spec = Job.Spec with { Command = ["other"] } });
        await world.PassAsync(1);
        await world.Runs.RequestAsync(RunnerWorld.Host, Job);
        await world.PassAsync(5);

        Assert.Equal((ContainerRunState.Running, 2), ((await world.SeeAsync()).State, StartCountOf(world)));
    });

    private static int StartCountOf(RunnerWorld world) => world.Engine.Acts.Count(static act => act == "start web-1");
}
