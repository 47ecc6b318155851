using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using static Coordination.Tests.Transports.Raft.Replicas.TrimmingCluster;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A member needs a snapshot, and a replica lacks room, file handles or memory for it.</summary>
public sealed class ShortageTests
{
    [Fact]
    public Task Vain_attempts_without_memory_do_not_end_the_leader_although_entries_leave() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        SimulatedDisk[] disks = [world.DiskOf(leader), world.DiskOf((byte)(absent % 3 + 1))];
        Array.ForEach(disks, static disk => disk.SnapshotsLackMemory = true);
        world.Start(absent, 1, 2, 3);
        await WriteSteadilyAsync(world);

        Assert.False(world.Replicas[leader].Failed.IsCancellationRequested);
        Array.ForEach(disks, static disk => disk.SnapshotsLackMemory = false);
        await world.PassAsync(6_000);
        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    [Theory, InlineData(false), InlineData(true)]
    public Task A_leader_without_room_for_the_snapshot_of_a_member_goes_on_and_lets_another_try(bool areBothFull) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        byte other = (byte)(absent % 3 + 1);
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        Fill(world.DiskOf(leader));
        if (areBothFull)
            Fill(world.DiskOf(other));

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(areBothFull ? 600_000 : 60_000);

        Assert.All(world.Replicas.Values, replica => Assert.Null(replica.Ensemble.Failure));
        Assert.Equal(!areBothFull, world.HasGotSnapshot(absent));
        await CreateAsync(world, 1);
        world.DiskOf(other).Spare();
        await world.PassAsync(150_000);
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    /// <summary>With a quota, the disk reports much room, and other programs change it all the time.</summary>
    [Theory, InlineData("Room"), InlineData("Handles"), InlineData("Memory")]
    public Task A_leader_lets_another_voter_try_after_ten_seconds_of_any_shortage(string shortage) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (SimulatedDisk disk, byte absent) = (world.DiskOf(world.Leader), (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        disk.Lack(Enum.Parse<SnapshotShortage>(shortage), isLacking: true);

        world.Start(absent, 1, 2, 3);
        for (int second = 1; second <= 16; second++)
        {
            Assert.True(second > 10 || !world.HasGotSnapshot(absent));
            disk.FreeBytesWhenFull += 1 << 20;
            await world.PassAsync(1_000);
        }

        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_hand_over_that_found_no_successor_is_tried_again_soon() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte absent, _) = await StartWithFullLeaderAsync(simulation, freeValues: 0);

        world.Start((byte)(absent % 3 + 1), 1, 2, 3);
        await world.PassAsync(15_000);

        Assert.Equal(world.Replicas[world.Leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Voters_without_memory_seldom_take_turns_and_go_on_soon_after_they_have_some() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        byte absent = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        SimulatedDisk[] disks = [.. new[] { world.Leader, (byte)(absent % 3 + 1) }.Select(world.DiskOf)];
        Array.ForEach(disks, static disk => disk.SnapshotsLackMemory = true);

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(170_000);
        Array.ForEach(disks, static disk => disk.SnapshotsLackMemory = false);
        await world.PassAsync(6_000);

        Assert.InRange(world.LogOf(absent).Lines.Count(line => line.Id == EventIds.LeaderKnown), 3, 8);
        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    /// <summary>The room is given in values of znodes. The snapshot has 160 of them.</summary>
    [Theory, InlineData(0, 1_000_000), InlineData(150, 200), InlineData(200, 250)]
    public Task A_leader_writes_the_snapshot_of_a_member_as_soon_as_it_has_room_again(int before, int after) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte absent, SimulatedDisk disk) = await StartWithFullLeaderAsync(simulation, before);

        disk.FreeBytes = after * DataBytes;
        disk.Spare();
        await world.PassAsync(5_000);

        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    [Theory, InlineData(0, 100), InlineData(200, 205)]
    public Task A_little_more_room_brings_no_earlier_attempt(int before, int after) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, _, SimulatedDisk disk) = await StartWithFullLeaderAsync(simulation, before);
        int attempts = CountMissed();

        disk.FreeBytesWhenFull = after * DataBytes;
        await world.PassAsync(5_000);

        Assert.NotEqual(0, attempts);
        Assert.Equal(attempts, CountMissed());
        await world.StopAllAsync();

        int CountMissed() => world.LogOf(world.Leader).Lines.Count(line => line.Id == EventIds.NoRoomForSnapshot);
    });

    [Theory, InlineData(0, 4), InlineData(5, 20), InlineData(100, 60)]
    public Task The_pause_after_a_dropped_transfer_follows_its_length(int seconds, int pauseSeconds) =>
        Simulation.RunAsync(1, async simulation =>
    {
        using IStorageFile file = new SimulatedDisk(simulation.Random).Create("snapshot");
        var sending = new OutgoingSnapshot(term: 1, default, file, simulation.TimeProvider);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(seconds));
        sending.Asked = simulation.TimeProvider.GetTimestamp();

        Assert.Equal(pauseSeconds, sending.PauseAfterDrop.TotalSeconds, tolerance: 0.1);
    });

    [Fact]
    public Task A_member_without_room_for_the_snapshot_of_its_leader_catches_up_when_it_has_some() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        RunningReplica late = world.Start(absent, 1, 2, 3);

        Fill(world.DiskOf(absent));
        await world.PassAsync(90_000);

        Assert.Null(late.Ensemble.Failure);
        Assert.Contains(world.LogOf(absent).Lines, line => line.Id == EventIds.ReceivingStopped);
        Assert.InRange(world.LogOf(absent).Lines.Count(line => line.Id == EventIds.ReceivesSnapshot), 2, 25);
        Assert.Empty(world.DiskOf(absent).List("snap"));
        world.DiskOf(absent).Spare();
        await world.PassAsync(5_000);
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, late.Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_leader_awaits_no_check_if_the_last_part_has_found_no_room() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        byte absent = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(absent);
        await CreateAsync(world, PartSizes.MostBytes / DataBytes);
        world.Network.Sent = (_, _, message) =>
        {
            if (message is PeerMessage.SnapshotPart { Offset: > 0 })
                Fill(world.DiskOf(absent));
        };
        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);
        Assert.Contains(world.LogOf(absent).Lines, line => line.Id == EventIds.ReceivingStopped);

        world.Network.Sent = null;
        world.DiskOf(absent).Spare();
        await world.PassAsync(10_000);

        Assert.True(world.HasGotSnapshot(absent));
        await world.StopAllAsync();
    });

    private static void Fill(SimulatedDisk disk) => disk.Plan = (disk.Steps + 1, DiskFault.Full);

    /// <summary>A member needs a snapshot, and no other voter can take over. The pauses have grown long.</summary>
    private static async Task<(MemberWorld World, byte Absent, SimulatedDisk Disk)> StartWithFullLeaderAsync(
        Simulation simulation, int freeValues)
    {
        MemberWorld world = await StartAsync(simulation);
        (SimulatedDisk disk, byte absent) = (world.DiskOf(world.Leader), (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        disk.FreeBytesWhenFull = freeValues * DataBytes;
        Fill(disk);
        world.Start(absent, 1, 2, 3);
        await world.PassAsync(1_000);
        await world.StopAsync((byte)(absent % 3 + 1));
        await world.PassAsync(90_000);
        Assert.False(world.HasGotSnapshot(absent));
        return (world, absent, disk);
    }
}
