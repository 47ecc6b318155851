using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A snapshot of nine parts for a member on a distant link.</summary>
public sealed class SnapshotTransferTests
{
    private const int Part = 1 << 20;

    [Fact]
    public Task The_first_part_goes_alone_and_then_four_are_on_their_way() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await FillAsync(simulation);
        long confirmed = 0;
        var ahead = new List<long>();
        world.Network.Changes = (_, message) =>
        {
            confirmed = message is PeerMessage.SnapshotWanted wanted ? wanted.Offset : confirmed;
            return message;
        };
        world.Network.Sent = (_, _, message) =>
        {
            if (message is PeerMessage.SnapshotPart part)
                ahead.Add(((part.Offset - confirmed) / Part) + 1);
        };

        world.Start(away, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.Equal([1, 1, 2, 3, 4], ahead.Take(5));
        Assert.Equal((9, 4), (ahead.Count, ahead.Max()));
        Assert.Equal(world.Replicas[world.Leader].Ensemble.LastZxid, world.Replicas[away].Ensemble.LastZxid);
        Assert.DoesNotContain(world.LogOf(world.Leader).Lines, line => line.Id == EventIds.SnapshotOutdated);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_arrives_over_a_link_that_breaks_every_second() =>
        Simulation.SweepAsync(TestScale.Cases(1, quick: 1), async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        byte leader = world.Leader;

        for (int i = 0; i < 20; i++)
        {
            bool isOfLeader = simulation.Random.Chance(0.5);
            world.Network.Break(isOfLeader ? leader : away, isOfLeader ? away : leader);
            await world.PassAsync(simulation.Random.Next(700, 1_000));
        }

        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        Assert.Single(world.LogOf(away).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_is_continued_although_newer_snapshots_have_replaced_its_file() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        LogPosition sent = world.SnapshotsOf(world.Leader)[0];
        await using CoordinationClient client = await world.ConnectAsync("writer", world.Leader);
        for (int i = 0; i < 4; i++)
            await Task.WhenAll(Enumerable.Range(0, 60).Select(_ => client.SetAsync("/", new byte[1]).AsTask()));
        Assert.DoesNotContain(sent, world.SnapshotsOf(world.Leader));

        world.Network.Break(world.Leader, away);
        await world.PassAsync(5_000);

        Assert.Single(world.LogOf(world.Leader).Lines, line => line.Id == EventIds.SendingStopped);
        Assert.Single(world.LogOf(away).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        Assert.Equal(world.Replicas[world.Leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_is_continued_in_a_later_term() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        byte leader = world.Leader;
        await world.StopAsync((byte)((away % 3) + 1));
        world.CutOff(away);
        await world.PassAsync(5_000);

        world.Network.Heal();
        await world.PassAsync(10_000);

        Assert.Contains(world.LogOf(leader).Lines, line => line.Id == EventIds.LeaderLost);
        Assert.Equal("follower", world.Replicas[away].Ensemble.Mode);
        Assert.Single(world.LogOf(away).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_is_not_sent_again_after_an_election_during_its_check() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await FillAsync(simulation);
        byte leader = world.Leader;
        var receipt = new SlowReceipt(simulation.TimeProvider, TimeSpan.Zero);
        world.WritesOn = receipt;
        world.Network.BytesPerSecond = 4 * Part;
        bool isChecked = false;
        world.Network.Changes = (_, message) =>
        {
            if (!isChecked && message is PeerMessage.SnapshotPart part && part.Offset + Part >= part.Length)
                (isChecked, receipt.Delay) = (true, TimeSpan.FromSeconds(10));
            return message;
        };
        world.Start(away, 1, 2, 3);
        await world.StopAsync((byte)((away % 3) + 1));
        for (int i = 0; i < 1_000 && !isChecked; i++)
            await world.PassAsync(10);
        await world.PassAsync(100);
        receipt.Delay = TimeSpan.Zero;
        int losses = world.LogOf(leader).Lines.Count(line => line.Id == EventIds.LeaderLost);

        world.CutOff(away);
        await world.PassAsync(3_000);
        world.Network.Heal();
        await world.PassAsync(15_000);

        Assert.Equal(losses + 1, world.LogOf(leader).Lines.Count(line => line.Id == EventIds.LeaderLost));
        Assert.Equal("follower", world.Replicas[away].Ensemble.Mode);
        Assert.Single(world.LogOf(away).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Parts_do_not_pile_up_behind_a_disk_that_hangs() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await FillAsync(simulation);
        var receipt = new SlowReceipt(simulation.TimeProvider, TimeSpan.FromMinutes(11));
        world.WritesOn = receipt;
        int sent = 0;
        world.Network.Sent = (_, _, message) => sent += message is PeerMessage.SnapshotPart ? 1 : 0;
        world.Start(away, 1, 2, 3);
        await world.PassAsync(10 * 60_000);
        Assert.InRange(sent, SnapshotReceiver.MostWaitingParts + 1, int.MaxValue);

        receipt.Delay = TimeSpan.Zero;
        await world.PassAsync(2 * 60_000);

        // Each of them begins a transfer. The leader may need one more.
        int begun = world.LogOf(away).Lines.Count(line => line.Id == EventIds.ReceivesSnapshot);
        Assert.InRange(begun, 1, SnapshotReceiver.MostWaitingParts + 1);
        Assert.Equal("follower", world.Replicas[away].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Theory, InlineData(1, 0), InlineData(121, 1)]
    public Task The_leader_closes_its_file_after_two_minutes_or_when_it_stops(int seconds, int closed) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        SimulatedDisk disk = world.DiskOf(world.Leader);
        int open = disk.OpenFiles;

        await world.StopAsync(away);
        await world.PassAsync(seconds * 1_000);

        Assert.Equal(open - closed, disk.OpenFiles);
        await world.StopAllAsync();
        Assert.Equal(0, disk.OpenFiles);
    });

    /// <summary>An older version does not say that it lacks the first parts.</summary>
    [Theory, InlineData(false, 5), InlineData(true, 40)]
    public Task It_begins_again_for_a_member_that_was_restarted(bool isOlder, int seconds) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        world.Network.Loses = (_, message) => isOlder && message is PeerMessage.SnapshotWanted { Offset: 0 };

        await world.StopAsync(away);
        world.Start(away, 1, 2, 3);
        await world.PassAsync(seconds * 1_000);

        Assert.Equal(world.Replicas[world.Leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        await world.StopAllAsync();
    });

    /// <summary>Returns when two parts have arrived. The others need two more seconds.</summary>
    private static async Task<(MemberWorld World, byte Away)> BeginAsync(Simulation simulation)
    {
        (MemberWorld world, byte away) = await FillAsync(simulation);
        bool hasBegun = false;
        world.Network.BytesPerSecond = 4 * Part;
        world.Network.Sent = (_, _, message) => hasBegun |= message is PeerMessage.SnapshotWanted { Offset: 2 * Part };
        world.Start(away, 1, 2, 3);
        for (int i = 0; i < 500 && !hasBegun; i++)
            await world.PassAsync(10);
        Assert.True(hasBegun);
        return (world, away);
    }

    /// <summary>Stops a follower, and lets the others write what it can get only by a snapshot.</summary>
    internal static async Task<(MemberWorld World, byte Away)> FillAsync(
        Simulation simulation, int largeZnodes = 10, int tickMs = 50)
    {
        var world = new MemberWorld(simulation) { Network = { Latency = static _ => TimeSpan.FromMilliseconds(25) } };
        world.Tick = TimeSpan.FromMilliseconds(tickMs);
        await world.StartThreeAsync();
        byte away = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(away);
        await using CoordinationClient client = await world.ConnectAsync("filler", world.Leader);
        for (int i = 0; i < largeZnodes; i++)
            await client.CreateAsync($"/large-{i}", new byte[900_000]);
        for (int i = 0; i < 100; i++)
            await client.CreateAsync($"/small-{i}");
        return (world, away);
    }
}
