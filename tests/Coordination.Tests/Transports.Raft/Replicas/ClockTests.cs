using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class ClockTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    /// <summary>The leader's clock ends a time to live. A slow clock would end it early, and a fast one late.</summary>
    [Theory, InlineData(-5), InlineData(5)]
    public Task A_write_through_a_follower_has_the_time_of_the_leader(int minutes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var network = new SimulatedNetwork(simulation);
        SimulatedProcess[] machines = [.. Members.Select(member => simulation.AddProcess($"machine{member.Id}"))];
        RunningReplica[] replicas = [.. Members.Select((member, i) =>
            new ReplicaUnderTest(simulation, member.Id, machines[i].TimeProvider)
                .Start(network.Connect(member.Id), Members))];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(5));
        int leader = Array.FindIndex(replicas, static replica => replica.Ensemble.Mode == "leader");
        int follower = (leader + 1) % 3;
        machines[follower].JumpWallClock(TimeSpan.FromMinutes(minutes));
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replicas[follower]);
        long before = machines[leader].TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();

        Stat stat = (await client.CreateWithStatAsync("/a")).Stat;

        Assert.InRange(stat.MtimeMs, before, machines[leader].TimeProvider.GetUtcNow().ToUnixTimeMilliseconds());
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();
    });
}
