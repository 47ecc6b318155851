using Coordination.Recipes.Containers.Instances;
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

    [Theory]
    [InlineData(1)]
    [InlineData(ContainerCount)]
    public Task Hung_inspections_do_not_delay_the_next_list(int hungCount) => AgentWorld.RunAsync(async world =>
    {
        string early = world.Engine.Run("early");
        string late = world.Engine.Run("late");
        var hanging = HangingEngine.Before(world.Engine);
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.ResyncInterval = TimeSpan.FromSeconds(10);
        await using var registrar = ContainerRegistrar.Start(world.Client, hanging.Engine, options);
        await registrar.WaitUntilSyncedAsync();
        world.Engine.LosesEvents = true;
        for (int i = 0; i < hungCount; i++)
            hanging.HungIds.Add(world.Engine.Run($"web-{i}"));

        world.Engine.Die(early);
        await world.PassAsync(10.5);
        IReadOnlyList<ContainerInstance> afterOneList = await world.RegisteredAsync();
        world.Engine.Die(late);
        await world.PassAsync(10);

        Assert.Equal(late, Assert.Single(afterOneList).Id);
        Assert.Empty(await world.RegisteredAsync());
    });

    [Fact]
    public Task The_start_does_not_wait_for_the_end_of_a_hung_inspection() => AgentWorld.RunAsync(async world =>
    {
        var hanging = HangingEngine.Before(world.Engine);
        hanging.HungIds.Add(world.Engine.Run("web-1"));
        world.Engine.Run("web-2");

        await using var registrar = ContainerRegistrar.Start(world.Client, hanging.Engine, AgentWorld.OptionsFor("h1"));
        await world.PassAsync(1.5); // Longer than the engine's time-out.
        Assert.Equal(ContainerRegistrarState.Starting, registrar.State);
        await world.PassAsync(1);

        Assert.Equal((ContainerRegistrarState.Following, 1), (registrar.State, registrar.Count));
    });

    [Fact]
    public Task Inspections_that_hang_again_and_again_keep_no_container_out() => AgentWorld.RunAsync(async world =>
    {
        var hanging = HangingEngine.Before(world.Engine);
        for (int i = 0; i < 100; i++)
            hanging.HungIds.Add(world.Engine.Run($"web-{i:D3}"));
        string healthy = world.Engine.Run("web-last");
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.ResyncInterval = TimeSpan.FromSeconds(50);

        await using var registrar = ContainerRegistrar.Start(world.Client, hanging.Engine, options);
        await world.PassAsync(8 * 50);

        Assert.Equal(healthy, Assert.Single(await world.RegisteredAsync()).Id);
    });

    [Fact]
    public Task An_answer_counts_although_the_list_no_longer_waits_for_it() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        bool hasHung = false;
        world.Engine.Latency = () =>
        {
            bool hangs = !hasHung && world.Engine.InspectionCount > 0;
            hasHung |= hangs;
            return hangs ? TimeSpan.FromSeconds(5) : TimeSpan.FromMilliseconds(1);
        };

        await using ContainerRegistrar registrar = world.Start();
        await world.PassAsync(5.5);

        Assert.Equal("", await world.DifferenceAsync());
        Assert.Equal(1, world.Engine.InspectionCount);
    });

    [Fact]
    public Task A_late_answer_does_not_overrule_a_newer_list() => AgentWorld.RunAsync(async world =>
    {
        string id = world.Engine.Run("web-1");
        int legs = 0; // The second one is the way back of the first inspection.
        world.Engine.Latency = () => TimeSpan.FromMilliseconds(
            world.Engine.InspectionCount > 0 && ++legs == 2 ? 5_000 : 1);
        await using ContainerRegistrar registrar = world.Start();
        await world.PassAsync(1);

        world.Engine.LosesEvents = true;
        world.Engine.Die(id);
        await world.PassAsync(4.5);

        Assert.Empty(await world.RegisteredAsync());
    });
}
