using Coordination.Recipes.Placement;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Recipes.Placement.Keeping;

public sealed class MapKeeperLogTests
{
    [Fact]
    public void A_failed_read_is_logged_once_and_does_not_hide_a_refused_write()
    {
        using var log = new RecordingLogger();
        var world = new InMemoryClient();
        var transport = new ObstructedTransport(world.Ensemble.Transport);
        PlacementCluster cluster = world.ConnectOver(transport)
            .Placement("/p", new PlacementOptions { Grace = TimeSpan.FromSeconds(5) }, log);
        world.Finish(cluster.CreateAsync(Racks.Map(groups: 16)));
        world.Finish(cluster.JoinAsync());

        Refuse<MultiReadRequest>(ErrorCode.SystemError);
        Refuse<MultiRequest>(ErrorCode.NoAuth);
        Refuse<MultiReadRequest>(ErrorCode.SystemError);

        Assert.Equal([9205, 9204, 9205], log.Lines.Select(static line => line.Id).Where(static id => id >= 9203));

        void Refuse<T>(ErrorCode code)
        {
            transport.Refuses = request => request is T ? code : null;
            for (int step = 0; step < 100; step++)
                world.Clock.PassMs(100);
        }
    }
}
