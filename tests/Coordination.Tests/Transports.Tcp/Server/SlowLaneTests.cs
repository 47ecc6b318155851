using Coordination.Tests.Ensemble;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class SlowLaneTests
{
    [Fact]
    public void Other_work_waits_for_four_long_items_at_most()
    {
        var scheduler = new SteppedTime();
        var lane = new SlowLane(scheduler);
        string order = "";

        for (int round = 0; round < 2; round++)
        {
            foreach (char name in "ABCDEF")
                lane.Post(new ActionWorkItem(() => order += name));
            foreach (char name in "xy")
                scheduler.Post(new ActionWorkItem(() => order += name));
            scheduler.RunPosted();
        }

        Assert.Equal("ABCDxyEFABCDxyEF", order);
    }
}
