using System.Text.RegularExpressions;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A snapshot for a member with a slow disk or a slow connection.</summary>
public sealed class SlowSnapshotTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    [Fact]
    public Task One_that_takes_seconds_for_each_part_gets_all_of_them_and_both_sides_log_it() =>
        Simulation.RunAsync(1, async simulation =>
        {
            ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, TimeSpan.FromSeconds(3));

            string received = Assert.Single(LinesOf(worlds[2], EventIds.SnapshotReceived));
            Match named = Regex.Match(received, @"(entry \d+) from replica (\d)(: 36\d{5} bytes)");
            Assert.True(named.Success, received);
            ReplicaUnderTest leader = worlds[named.Groups[2].Value[0] - '1'];
            string sent = $"{named.Groups[1]} to replica 3{named.Groups[3]}";
            Assert.Contains(named.Value, LinesOf(worlds[2], EventIds.ReceivesSnapshot)[^1], StringComparison.Ordinal);
            Assert.Contains(sent, LinesOf(leader, EventIds.SendsSnapshot)[^1], StringComparison.Ordinal);
            Assert.Contains(sent, Assert.Single(LinesOf(leader, EventIds.SnapshotSent)), StringComparison.Ordinal);
        });

    /// <summary>The leader waits 2 s, 4 s and 8 s in vain.</summary>
    [Fact]
    public Task Not_every_transfer_that_stops_is_a_warning() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, TimeSpan.FromSeconds(15));

        ReplicaUnderTest leader = Assert.Single(worlds, world => LinesOf(world, EventIds.SendsSnapshot).Length > 0);
        Assert.Equal(4, LinesOf(leader, EventIds.SendsSnapshot).Length);
        Assert.Equal(2, LinesOf(leader, EventIds.SendingStopped).Length);
        Assert.Contains("not answered for 2 s", LinesOf(leader, EventIds.SendingStopped)[0], StringComparison.Ordinal);
        Assert.Equal(4, LinesOf(worlds[2], EventIds.ReceivesSnapshot).Length);
        Assert.Equal(2, LinesOf(worlds[2], EventIds.ReceivingStopped).Length);
    });

    /// <summary>With two members that lag, the answers of each wait while a part for the other is read.</summary>
    [Theory, InlineData(3), InlineData(5)]
    public Task The_leader_does_not_take_its_own_slow_disk_for_a_silent_member(int voters) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.ClockOf = id => world.ProcessOf(id).TimeProvider;
        await world.StartVotersAsync(voters);
        byte leader = world.Leader;
        byte[] all = [.. world.Replicas.Keys];
        byte[] late = [.. all.Where(id => id != leader).Take(voters / 2)];
        foreach (byte id in late)
            await world.StopAsync(id);
        await using (CoordinationClient client = await world.ConnectAsync("writer", leader))
        {
            for (int i = 0; i < 100; i++)
                await client.CreateAsync("/a-", new byte[i < 4 ? 900_000 : 0], CreateMode.PersistentSequential);
        }

        await world.PassAsync(5_000);
        world.DiskOf(leader).Reading = () => world.ProcessOf(leader).Work(TimeSpan.FromSeconds(3));
        foreach (byte id in late)
            world.Start(id, all);
        await world.PassAsync(60_000);

        Assert.All(late, id => Assert.True(world.HasGotSnapshot(id)));
        Assert.DoesNotContain(world.LogOf(leader).Lines, line => line.Id == EventIds.SendingStopped);
        await world.StopAllAsync();
    });

    /// <summary>The fixed limit is 0 here, so only the size of the snapshot lets the leader keep entries.</summary>
    [Fact]
    public Task One_is_enough_though_the_leader_takes_others_meanwhile() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds = await CatchUpAsync(simulation, TimeSpan.FromSeconds(1), writesMeanwhile: 200);

        Assert.Single(LinesOf(worlds[2], EventIds.SnapshotReceived));
        Assert.Empty(worlds.SelectMany(world => LinesOf(world, EventIds.SnapshotOutdated)));
    });

    [Fact]
    public Task A_leader_with_little_memory_sends_another_instead() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds =
            await CatchUpAsync(simulation, TimeSpan.FromSeconds(1), writesMeanwhile: 200, roomBytes: 1_000);

        Assert.Equal(2, LinesOf(worlds[2], EventIds.SnapshotReceived).Length);
    });

    /// <summary>The writes are larger than two snapshots, so the leader does not keep them.</summary>
    [Fact]
    public Task The_leader_warns_of_one_that_is_outdated_when_it_arrives() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] worlds =
            await CatchUpAsync(simulation, TimeSpan.FromSeconds(1), writesMeanwhile: 60, bytesMeanwhile: 300_000);

        Assert.Equal(2, LinesOf(worlds[2], EventIds.SnapshotReceived).Length);
        Assert.Single(worlds.SelectMany(world => LinesOf(world, EventIds.SnapshotOutdated)));
    });

    private static string[] LinesOf(ReplicaUnderTest world, int id) =>
        [.. world.Log.Lines.Where(line => line.Id == id).Select(line => line.Text)];

    /// <summary>Replica 3 comes back, and gets a snapshot of four parts.</summary>
    private static async Task<ReplicaUnderTest[]> CatchUpAsync(
        Simulation simulation, TimeSpan perPart, int writesMeanwhile = 0, int bytesMeanwhile = 0,
        long roomBytes = long.MaxValue)
    {
        var network = new SimulatedNetwork(simulation);
        ReplicaUnderTest[] worlds = [.. Members.Select(member => new ReplicaUnderTest(simulation, member.Id)
        {
            WritesOn = member.Id == 3 ? new SlowReceipt(simulation.TimeProvider, perPart) : null,
            Configure = options => options.Snapshots =
                options.Snapshots with { BytesKeptForMembers = 0, RoomForMembersBytes = roomBytes },
        })];
        RunningReplica[] replicas = [.. Members.Select((_, i) => Start(i))];
        await WriteAsync("/first-", 1, bytes: 0);
        network.Remove(3);
        await replicas[2].DisposeAsync();
        worlds[2].Disk.Kill();
        await WriteAsync("/large-", 4, bytes: 900_000);
        await WriteAsync("/small-", 100, bytes: 0);

        replicas[2] = Start(2);
        await simulation.TimeProvider.DelayAsync(perPart);
        if (writesMeanwhile > 0)
            await WriteAsync("/meanwhile-", writesMeanwhile, bytes: 0, bytesMeanwhile);
        await simulation.TimeProvider.DelayAsync(perPart * 19);

        Assert.Equal(replicas[0].Ensemble.LastZxid, replicas[2].Ensemble.LastZxid);
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();
        return worlds;

        RunningReplica Start(int i) => worlds[i].Start(network.Connect(Members[i].Id), Members);

        async Task WriteAsync(string prefix, int times, int bytes, int passingBytes = 0)
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(
                new ReplicaTransport(replicas[0].Ensemble),
                new CoordinationClientOptions
                {
                    TimeProvider = simulation.TimeProvider,
                    Random = simulation.Random.Fork(prefix),
                });
            for (int i = 0; i < times; i++)
            {
                await client.CreateAsync(prefix, new byte[bytes], CreateMode.PersistentSequential);
                if (passingBytes > 0)
                    await client.SetAsync(ZPath.Root, new byte[passingBytes]);
            }
        }
    }
}
