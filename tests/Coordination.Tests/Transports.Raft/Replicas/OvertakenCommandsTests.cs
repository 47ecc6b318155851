using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class OvertakenCommandsTests
{
    [Fact]
    public void Commands_pass_again_only_after_the_latest_snapshot()
    {
        var overtaken = new OvertakenCommands();
        Assert.False(overtaken.Has(1));
        overtaken.Begin(snapshot: 100);
        overtaken.Begin(snapshot: 200);

        overtaken.End(snapshot: 100, lastNumber: 5);
        Assert.True(overtaken.Has(6));
        overtaken.End(snapshot: 200, lastNumber: 8);

        Assert.Equal((true, false), (overtaken.Has(8), overtaken.Has(9)));
    }
}
