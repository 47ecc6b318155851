using Coordination.Testing;
using Coordination.Transports.Raft;
using static Coordination.Tests.Transports.Raft.Replicas.TrimmingCluster;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Entries leave the memory although no snapshot is due.</summary>
public sealed class LogTrimmingTests
{
    [Theory, InlineData(WritesPerTrim - 5, false), InlineData(2 * WritesPerTrim, true)]
    public Task A_member_needs_a_snapshot_after_two_steps_and_none_within_one(int missed, bool needsSnapshot) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, missed);
        Assert.Empty(world.SnapshotsOf(leader));

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.Equal(needsSnapshot, world.HasGotSnapshot(absent));
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Without_room_for_a_snapshot_the_entries_stay() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        world.DiskOf(leader).FreeBytes = WritesPerTrim * DataBytes;
        await CreateAsync(world, 3 * WritesPerTrim);

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.False(world.HasGotSnapshot(absent));
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_catches_up_soon_after_writes_have_outdated_each_snapshot_for_long() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        (byte leader, byte absent) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        world.Start(absent, 1, 2, 3);
        await WriteSteadilyAsync(world);

        Assert.False(world.HasGotSnapshot(absent));
        Assert.InRange(world.LogOf(leader).Lines.Count(line => line.Id == EventIds.SendingStopped), 1, 5);
        await world.PassAsync(5_000);

        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[absent].Ensemble.Digest);
        await world.StopAllAsync();
    });

    /// <summary>A snapshot takes as long as ten steps. The member returns at different moments.</summary>
    [Theory, InlineData(0), InlineData(300), InlineData(600), InlineData(900)]
    public Task A_snapshot_stays_usable_if_the_later_writes_fit_into_the_room_for_members(int awayMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation, roomForMembers: 10 * WritesPerTrim * DataBytes);
        byte absent = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(absent);
        await CreateAsync(world, 3 * WritesPerTrim);
        Task writing = WriteSteadilyAsync(world);
        await world.PassAsync(awayMs);

        world.Start(absent, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.True(world.HasGotSnapshot(absent));
        await writing;
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_disk_keeps_trimmed_entries_for_the_next_start() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        int znodes = world.Replicas[world.Leader].Ensemble.ZnodeCount;
        await world.StopAllAsync();

        await world.StartThreeAsync();

        Assert.All(world.Replicas.Keys, id => Assert.Empty(world.SnapshotsOf(id)));
        Assert.All(world.Replicas.Values, replica => Assert.Equal(znodes, replica.Ensemble.ZnodeCount));
        await world.StopAllAsync();
    });
}
