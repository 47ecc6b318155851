using Coordination.Testing;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The thread of a replica's core stands still, and its timer goes on.</summary>
public sealed class StalledCoreTests
{
    [Fact]
    public Task The_ticks_that_have_piled_up_count_as_one() => Simulation.RunAsync(1, async simulation =>
    {
        StallingTime[] clocks = [.. Enumerable.Range(0, 3).Select(_ => new StallingTime(simulation.TimeProvider))];
        var world = new MemberWorld(simulation) { ClockOf = id => clocks[id - 1] };
        await world.StartThreeAsync();
        byte leader = world.Leader;
        int pings = 0;
        world.Network.Sent = (from, _, message) => pings += from == leader && message is PeerMessage.Ping ? 1 : 0;

        clocks[leader - 1].Stall = TimeSpan.FromMilliseconds(400);
        await world.PassAsync(470);

        // Each tick asks both followers. Eight have piled up, and one or two may follow.
        Assert.InRange(pings, 2, 6);
        await world.StopAllAsync();
    });

    private sealed class StallingTime(SimulatedTimeProvider time) : TimeProvider, IWorkScheduler
    {
        /// <summary>How late the next turn of the core is.</summary>
        public TimeSpan Stall { get; set; }

        public override long TimestampFrequency => time.TimestampFrequency;

        public override long GetTimestamp() => time.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => time.GetUtcNow();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            time.CreateTimer(callback, state, dueTime, period);

        public void Post(IThreadPoolWorkItem item)
        {
            time.Post(item, item is CoreActor ? Stall : TimeSpan.Zero);
            Stall = item is CoreActor ? TimeSpan.Zero : Stall;
        }
    }
}
