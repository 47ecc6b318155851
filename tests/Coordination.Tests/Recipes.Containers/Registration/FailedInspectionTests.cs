using Coordination.Recipes.Containers.Registration;

namespace Coordination.Tests.Recipes.Containers.Registration;

/// <summary>The engine lists its containers, but fails to inspect them.</summary>
public sealed class FailedInspectionTests
{
    [Fact]
    public Task The_list_removes_a_container_whose_end_had_no_event() => AgentWorld.RunAsync(async world =>
    {
        string dead = world.Engine.Run("web-1");
        string renamed = world.Engine.Run("web-2");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        FailInspections(world.Engine);
        world.Engine.LosesEvents = true;

        world.Engine.Die(dead);
        world.Engine.Rename(renamed, "web-3");
        await world.PassAsync(3);

        Assert.Equal(renamed, Assert.Single(await world.RegisteredAsync()).Id);
    });

    [Fact]
    public Task A_list_does_not_remove_a_container_that_started_after_it() => AgentWorld.RunAsync(async world =>
    {
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        await world.PassAsync(1.9);
        world.Engine.Latency = static () => TimeSpan.FromSeconds(0.3); // The list is made at 2.3 s, and comes at 2.6 s.
        await world.PassAsync(0.5);
        world.Engine.Latency = null;

        string id = world.Engine.Run("web-1");
        await world.PassAsync(0.1);
        FailInspections(world.Engine);
        await world.SettleAsync();

        Assert.Equal(2, world.Engine.InspectionCount);
        Assert.Equal(id, Assert.Single(await world.RegisteredAsync()).Id);
    });

    private static void FailInspections(FakeEngine engine)
    {
        int count = engine.InspectionCount;
        engine.Fails = () =>
        {
            bool isInspection = engine.InspectionCount > count;
            count = engine.InspectionCount;
            return isInspection;
        };
    }
}
