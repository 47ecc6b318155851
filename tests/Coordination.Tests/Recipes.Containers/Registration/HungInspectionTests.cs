using Coordination.Recipes.Containers.Registration;

namespace Coordination.Tests.Recipes.Containers.Registration;

public sealed class HungInspectionTests
{
    /// <summary>More containers than are inspected at a time.</summary>
    private const int ContainerCount = 40;

    [Fact]
    public Task A_container_whose_inspection_hangs_keeps_no_other_one_out() => AgentWorld.RunAsync(async world =>
    {
        for (int i = 0; i < ContainerCount; i++)
            world.Engine.Run($"web-{i}");
        bool hasHung = false;
        world.Engine.Latency = () =>
        {
            if (hasHung || world.Engine.InspectionCount == 0)
                return TimeSpan.FromMilliseconds(1);
            hasHung = true;
            return TimeSpan.FromDays(1);
        };

        await using ContainerRegistrar registrar = world.Start();
        await world.PassAsync(1);

        Assert.Equal(ContainerCount - 1, (await world.RegisteredAsync()).Count);
    });
}
