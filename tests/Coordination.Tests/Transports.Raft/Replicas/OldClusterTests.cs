using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A busy cluster writes its entry 2^31 within a day. Its numbers outgrow 32 bits unnoticed.</summary>
public sealed class OldClusterTests
{
    private const int WritesPerPhase = 70; // More than one snapshot's worth.

    [Theory]
    [InlineData(30)]
    [InlineData(31)]
    [InlineData(32)]
    public Task Indexes_and_terms_pass_a_power_of_two(int bits) => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        Membership members = world.Replicas[1].Members!; // Not null: it serves.
        await world.StopAllAsync();
        var aged = new LogPosition((1L << bits) - (WritesPerPhase / 2), (1L << bits) - 2);
        for (byte id = 1; id <= 3; id++)
            Age(world.DiskOf(id), id, members, aged);
        await world.StartThreeAsync();
        await using CoordinationClient client = await world.ConnectAsync("a", 1, 2, 3);
        await client.CreateAsync("/a");

        // Each leader is killed, misses a snapshot, and comes back.
        for (int phase = 0; phase < 3; phase++)
        {
            byte leader = world.Leader;
            await world.StopAsync(leader);
            for (int i = 1; i <= WritesPerPhase; i++)
                Assert.Equal((phase * WritesPerPhase) + i, (await client.SetAsync("/a", new byte[1])).Version);
            world.Start(leader, 1, 2, 3);
            await world.PassAsync(2_000);
        }

        Assert.Single(world.Replicas.Values.Select(replica => replica.Ensemble.Digest).Distinct());
        Assert.All(world.Replicas.Keys, id => Assert.True(
            world.SnapshotsOf(id)[0] is var newest && newest.Index > 1L << bits && newest.Term >= 1L << bits));
        await client.DisposeAsync();
        await world.StopAllAsync();
    });

    /// <summary>Leaves a directory as it is after the leader has sent an empty tree of this position.</summary>
    private static void Age(SimulatedDisk disk, byte id, Membership members, LogPosition position)
    {
        Assert.True(ClusterOrigin.TryRead(members.Context.Span, out ClusterOrigin origin));
        var options = new StorageOptions { SegmentBytes = StorageWorld.SegmentBytes, Random = new SeededRandom(id) };
        using DataDirectory directory = DataDirectory.Open(disk, id, options);
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        using (SnapshotFileWriter file = directory.Snapshots.Create(position))
        {
            file.Write(new SnapshotHeader(position, members).ToBytes());
            file.TryWrite(origin.NewTree().Capture());
            file.Commit();
        }

        log.InstalledAt(position);
    }
}
