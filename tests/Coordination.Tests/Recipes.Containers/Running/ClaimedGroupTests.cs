using Coordination.Recipes.Containers.Running;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>The containers of a group lose their claims.</summary>
public sealed class ClaimedGroupTests
{
    [Theory, InlineData(0), InlineData(1)]
    public Task A_job_that_has_ended_does_not_delay_the_stop(int exitCode) => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRunner runner = world.Start();
        await world.AskAsync(Member("db", 1, await world.Client.CreateAsync("/db")));
        await world.AskAsync(Member("job", 2, await world.Client.CreateAsync("/job")));
        world.Engine.Die(world.Container("job").Id, exitCode);
        await world.PassAsync(1);

        await world.Client.DeleteAsync("/job");
        await world.PassAsync(1);
        await world.Client.DeleteAsync("/db");
        await world.PassAsync(1);

        Assert.Empty(world.Engine.All);
    });

    private static ContainerRequest Member(string name, int order, ZPath claim) => RunnerWorld.Request(name) with
    {
        Group = "shop",
        Order = order,
        Restart = ContainerRestart.Never,
        Claim = new ContainerClaim { Id = "slice-1", Znode = claim },
    };
}
