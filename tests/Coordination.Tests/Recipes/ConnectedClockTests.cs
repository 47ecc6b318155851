using Coordination.Recipes.Internal;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes;

public sealed class ConnectedClockTests
{
    [Theory, InlineData(true), InlineData(false)]
    public void It_stands_still_in_an_outage_until_the_stream_of_states_ends(bool isClientDisposed)
    {
        var world = new InMemoryClient();
        CoordinationClient client = world.Connect();
        var clock = new ConnectedClock(client);
        using var stop = new CancellationTokenSource();
        Task running = clock.RunAsync(stop.Token);
        world.Clock.RunPosted();
        world.Clock.PassMs(1_000);
        world.Finish(world.Ensemble.DisposeAsync());
        world.Clock.PassMs(60_000);
        Assert.Equal(TimeSpan.FromSeconds(1), clock.Read());

        if (isClientDisposed)
            world.Finish(client.DisposeAsync());
        else
            stop.Cancel();
        world.Finish(new ValueTask(running));
        world.Clock.PassMs(2_000);

        Assert.Equal(TimeSpan.FromSeconds(3), clock.Read());
    }
}
