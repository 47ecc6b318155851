using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using static Coordination.Tests.Transports.Raft.Backups.BackupWorld;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica logs who leads, and what its clients wait for.</summary>
public sealed class ReplicaWatchTests
{
    [Fact]
    public Task A_replica_names_each_leader_and_says_when_it_has_none() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(15_000);
        byte leader = world.Leader;
        byte left = (byte)((leader % 3) + 1);
        RecordingLogger log = world.LogOf(left);
        Assert.DoesNotContain(log.Lines, line => line.Level >= LogLevel.Warning);

        await world.StopAsync((byte)((left % 3) + 1));
        await world.StopAsync(leader);
        await world.PassAsync(80_000);

        Assert.StartsWith(
            $"Replica {left} knows replica {leader} as the leader of term ", Said(log, EventIds.LeaderKnown)[^1]);
        Assert.StartsWith(
            $"Replica {left} has no leader any more. Replica {leader} has led ", Said(log, EventIds.LeaderLost)[^1]);
        Assert.Equal([Leaderless(10), Leaderless(70)], Said(log, EventIds.Leaderless));
        await world.StopAllAsync();

        string Leaderless(int seconds) => $"Replica {left} has taken no write for {seconds} s, and knows no leader. "
            + "Most of the voting members must run and reach each other.";
    });

    [Fact]
    public Task One_that_does_not_get_the_entries_of_its_leader_says_so() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await using (CoordinationClient client = await world.ConnectAsync("a", 1))
            await client.CreateAsync("/missed");

        world.Network.Loses = (to, message) => to == 3 && message is PeerMessage.Core { Message: AppendRequest };
        world.Start(3, 1, 2, 3);
        await world.PassAsync(15_000);

        Assert.StartsWith(
            $"Replica 3 has taken no write for 10 s. It must catch up with the log of replica {world.Leader}, which "
            + "leads, and has applied the entries up to ",
            Assert.Single(Said(world.LogOf(3), EventIds.CatchesUp)));
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(4, 0)]
    [InlineData(7, 1)]
    public Task A_disk_that_hangs_is_reported_while_it_does(int seconds, int warnings) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeSpan latency = TimeSpan.Zero;
        var disk = new DiskQueue(simulation.TimeProvider, () => latency);
        var world = new ReplicaUnderTest(simulation) { WritesOn = disk };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await ConnectAsync(simulation, replica);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(10));

        latency = TimeSpan.FromSeconds(seconds);
        Task writing = client.CreateAsync("/a").AsTask();
        await simulation.TimeProvider.DelayAsync(latency - TimeSpan.FromMilliseconds(100));
        latency = TimeSpan.Zero;

        Assert.Equal(warnings, Said(world.Log, EventIds.DiskHangs).Length);
        Assert.All(Said(world.Log, EventIds.DiskHangs), line =>
            Assert.StartsWith("Replica 1 has waited 5 s for its disk to write and sync entry ", line));
        Assert.Equal(warnings == 0, replica.IsReady);
        Assert.Contains(new("raft_serving", warnings == 0 ? 1 : 0), replica.Ensemble.ReplicaFigures());
        await writing;
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.True(replica.IsReady);
    });

    private static string[] Said(RecordingLogger log, int id) =>
        [.. log.Lines.Where(line => line.Id == id).Select(line => line.Text)];
}
