using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Watches;

/// <summary>No connection lasts for all events of one change, and a replay always begins with the first.</summary>
public sealed class StalledReplayTests
{
    [Fact]
    public void The_client_reads_the_difference_instead_and_has_replays_again_later()
    {
        var world = new InMemoryClient();
        (CoordinationClient owner, CoordinationClient writer) = (world.Connect(), world.Connect());
        world.Finish(owner.CreateAsync("/a"));
        for (int i = 0; i < 20; i++)
            world.Finish(owner.CreateAsync($"/a/{i}", mode: CreateMode.Ephemeral));
        var transport = new BreakableTransport(world.Ensemble.Transport, isReplayed: true) { BreaksAfter = 5 };
        CoordinationClient client = world.ConnectOver(transport);
        var reader = new EventReader(world, client.WatchAsync("/a", new WatchOptions { Recursive = true }));
        reader.Read();

        world.Finish(owner.DisposeAsync());
        world.PassUntilConnected(client);
        Assert.Equal([.. Enumerable.Repeat(WatchEventType.NodeDeleted, 5), WatchEventType.Changed], Read());

        transport.Break();
        world.Finish(writer.CreateAsync("/a/b"));
        world.Finish(writer.DeleteAsync("/a/b"));
        world.PassUntilConnected(client);
        Assert.Equal([WatchEventType.NodeCreated, WatchEventType.NodeDeleted], Read());

        IEnumerable<WatchEventType> Read() => reader.Read().Select(static change => change.Type);
    }
}
