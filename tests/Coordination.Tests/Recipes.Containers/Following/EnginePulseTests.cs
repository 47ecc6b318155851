using Coordination.Recipes.Containers.Following;
using Coordination.Tests.Recipes.Containers.Running;

namespace Coordination.Tests.Recipes.Containers.Following;

public sealed class EnginePulseTests
{
    [Theory]
    [InlineData(4.5, false)] // The answer comes after the last look but one.
    [InlineData(5.5, true)]
    public Task An_engine_is_lost_only_if_it_is_still_silent(double frozenSeconds, bool isLost) =>
        RunnerWorld.RunAsync(async world =>
        {
            using var connection = new CancellationTokenSource();
            world.Engine.Freeze();
            Task pulse =
                EnginePulse.WatchAsync(world.Engine, TimeSpan.FromSeconds(4), world.Client.TimeProvider, connection);

            await world.PassAsync(frozenSeconds);
            world.Engine.Thaw();
            await world.PassAsync(10);

            Assert.Equal(isLost, connection.IsCancellationRequested);
            connection.Cancel();
            await pulse;
        });
}
