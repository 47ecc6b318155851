using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The thread of a replica's core stands still, and its timer goes on.</summary>
public sealed class StalledCoreTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    [Fact]
    public Task The_ticks_that_have_piled_up_count_as_one() => Simulation.RunAsync(1, async simulation =>
    {
        var network = new SimulatedNetwork(simulation);
        StallingTime[] clocks = [.. Members.Select(_ => new StallingTime(simulation.TimeProvider))];
        RunningReplica[] replicas = [.. Members.Select((member, i) =>
            new ReplicaUnderTest(simulation, member.Id, clocks[i]).Start(network.Connect(member.Id), Members))];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(5));
        int leader = Array.FindIndex(replicas, static replica => replica.Ensemble.Mode == "leader");
        int pings = 0;
        network.Sent = (from, _, message) => pings += from == Members[leader].Id && message is PeerMessage.Ping ? 1 : 0;

        clocks[leader].Stall = TimeSpan.FromMilliseconds(400);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(470));

        // Each tick asks both followers. Eight have piled up, and one or two may follow.
        Assert.InRange(pings, 2, 6);
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();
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
