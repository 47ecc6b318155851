using Coordination.Raft;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>The directory of a survivor has damaged files, or files that do not belong there.</summary>
public sealed class DamagedSurvivorTests
{
    [Theory, InlineData(true), InlineData(false)]
    public Task Only_the_segments_after_the_newest_snapshot_are_needed(bool isDeleted) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedDisk whole = (await WriteAndStopAsync(simulation)).DiskOf(2);
        Zxid all = Salvage.Fill(new ReplicaUnderTest(simulation).Disk, whole);
        List<SegmentHeader> segments = SegmentsOf(whole);
        long snapshot = new SnapshotFiles(whole).List()[0].Index;
        int unneeded = 0;

        foreach ((SegmentHeader segment, SegmentHeader next) in segments.Zip(segments.Skip(1)))
        {
            SimulatedDisk damaged = whole.Copy();
            Damage(damaged, segment.Name, isDeleted);
            SimulatedDisk empty = new ReplicaUnderTest(simulation).Disk;
            if (next.State.Last.Index >= snapshot)
            {
                Assert.Throws<StorageException>(() => Salvage.Fill(empty, damaged));
                continue;
            }

            unneeded++;
            Assert.Equal(all, Salvage.Fill(empty, damaged));
        }

        Assert.InRange(unneeded, 1, segments.Count - 2);
    });

    [Fact]
    public Task A_single_replica_that_refuses_its_oldest_segment_is_saved() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var single = new ReplicaUnderTest(simulation)
        {
            Configure = static options => options.Snapshots = new SnapshotPolicy(Entries: 100),
        };
        await using (RunningReplica replica = single.Start())
        {
            await using CoordinationClient writer = await BackupWorld.ConnectAsync(simulation, replica);
            for (int i = 0; i < 260; i++)
                await writer.SetAsync("/", new byte[1_000]);
        }

        Damage(single.Disk, SegmentsOf(single.Disk)[0].Name, isDeleted: false);
        Assert.Equal(StorageFault.Damaged, Assert.Throws<StorageException>(() => single.Start()).Fault);
        var heir = new ReplicaUnderTest(simulation, life: 1);

        Salvage.Fill(heir.Disk, single.Disk);

        await using RunningReplica saved = heir.Start();
        await using CoordinationClient reader = await BackupWorld.ConnectAsync(simulation, saved);
        Assert.Equal(260, (await reader.ExistsAsync("/"))?.Version);
    });

    [Fact]
    public Task A_file_that_is_only_named_like_a_snapshot_lets_no_stale_survivor_win() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await WriteAndStopAsync(simulation);
        (SimulatedDisk stale, SimulatedDisk newest) = (world.DiskOf(1), world.DiskOf(2));
        Zxid all = Salvage.Fill(new ReplicaUnderTest(simulation).Disk, newest);
        string stray = $"snap/{PositionName.Of(new LogPosition(1_000_000, 0))}.snap";

        newest.Create("snap/20270110-0.snap").Dispose();
        Assert.Equal(all, Salvage.Fill(new ReplicaUnderTest(simulation).Disk, stale, newest));
        newest.Create(stray).Dispose();
        StorageException refused =
            Assert.Throws<StorageException>(() => Salvage.Fill(new ReplicaUnderTest(simulation).Disk, stale, newest));

        Assert.Contains($"{stray} is damaged", refused.Message, StringComparison.Ordinal);
    });

    [Fact]
    public Task An_unfinished_snapshot_stays() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedDisk survivor = (await WriteAndStopAsync(simulation)).DiskOf(2);
        survivor.Create($"snap/{PositionName.Of(new LogPosition(1_000, 1))}.received.tmp").Dispose();
        string[] before = [.. survivor.Files.Keys];

        Salvage.Fill(new ReplicaUnderTest(simulation).Disk, survivor);

        Assert.Equal(before, survivor.Files.Keys);
    });

    /// <summary>Replica 1 misses the writes.</summary>
    private static async Task<MemberWorld> WriteAndStopAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation) { Snapshots = new SnapshotPolicy(Entries: 100) };
        await world.StartThreeAsync();
        await world.StopAsync(1);
        await using (CoordinationClient writer = await world.ConnectAsync("writer", 2))
        {
            for (int i = 0; i < 260; i++)
                await writer.SetAsync("/", new byte[1_000]);
        }

        await world.StopAllAsync();
        return world;
    }

    private static List<SegmentHeader> SegmentsOf(SimulatedDisk disk)
    {
        using DataDirectory directory = DataDirectory.OpenJoined(disk);
        return SegmentChain.Find(directory).Segments;
    }

    private static void Damage(SimulatedDisk disk, string name, bool isDeleted)
    {
        if (isDeleted)
        {
            disk.Delete(name);
            return;
        }

        using IStorageFile? file = disk.Open(name);
        Assert.NotNull(file);
        file.Write(SegmentHeader.Size, "damage"u8);
    }
}
