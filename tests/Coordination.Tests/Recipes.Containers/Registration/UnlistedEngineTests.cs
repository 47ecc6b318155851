using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;

namespace Coordination.Tests.Recipes.Containers.Registration;

/// <summary>A lost engine comes back, reports a start, and is lost again before it has answered a list.</summary>
public sealed class UnlistedEngineTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task The_container_is_unknown_and_then_removed(bool isGraceOver) => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("old");
        var hanging = HangingEngine.Before(world.Engine);
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.EngineGrace = TimeSpan.FromSeconds(10);
        await using var registrar = ContainerRegistrar.Start(world.Client, hanging.Engine, options);
        await registrar.WaitUntilSyncedAsync();
        world.Engine.Crash();
        await world.PassAsync(isGraceOver ? 11 : 1);
        (hanging.HangsOnLists, world.Engine.IsDown) = (true, false);
        await world.PassAsync(2);
        world.Engine.Run("new");
        await world.SettleAsync();
        Assert.Equal("new", Assert.Single(await world.RegisteredAsync(), static one => one.IsReady).Name);

        world.Engine.Crash();
        await world.SettleAsync();
        IReadOnlyList<ContainerInstance> lost = await world.RegisteredAsync();
        await world.PassAsync(10);

        Assert.Equal(isGraceOver ? ["new"] : ["new", "old"], lost.Select(static one => one.Name).Order());
        Assert.All(lost, static one => Assert.Equal(ContainerInstanceState.Unknown, one.State));
        Assert.Empty(await world.RegisteredAsync());
        Assert.Equal(1, registrar.LossCount);
    });
}
