using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Tests.Transports.Tcp.Streams;

public sealed class AsyncGateTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_loop_continues_on_its_scheduler_whichever_side_is_first(bool isOpenedFirst)
    {
        var scheduler = new LaterWork();
        var gate = new AsyncGate(scheduler);
        int turns = 0;
        for (int round = 1; round <= 3; round++)
        {
            gate.Shut();
            ValueTask waiting = gate.WaitAsync();
            if (isOpenedFirst)
                gate.Open();
            Assert.False(waiting.IsCompleted);
            waiting.GetAwaiter().UnsafeOnCompleted(() => turns++);
            gate.Open();
            Assert.Equal(round - 1, turns);

            scheduler.Run();

            Assert.True(waiting.IsCompleted);
            Assert.Equal(round, turns);
        }
    }
}
