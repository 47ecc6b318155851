using Coordination.Raft;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>A cluster has lost its majority for good, and one member is left.</summary>
public sealed class SalvageTests
{
    // With many writes, the survivor has snapshots.
    [Theory]
    [InlineData(1, true)]
    [InlineData(1, false)]
    [InlineData(100, false)]
    public Task A_new_cluster_has_every_answered_write_of_the_survivor(int writes, bool hasLed) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte survivor = hasLed ? world.Leader : (byte)((world.Leader % 3) + 1);
        await using CoordinationClient writer = await world.ConnectAsync("writer", survivor);
        for (int i = 0; i < writes; i++)
            await writer.CreateAsync($"/{i}");
        Stat last = (await writer.GetAsync($"/{writes - 1}")).Stat;
        await world.PassAsync(1_000);
        await world.StopAllAsync();
        var other = new ReplicaUnderTest(simulation);

        Zxid salvaged = Salvage.Fill(other.Disk, world.DiskOf(survivor));

        await using RunningReplica replica = other.Start();
        await using CoordinationClient reader = await BackupWorld.ConnectAsync(simulation, replica);
        Assert.Equal(last.Czxid, salvaged);
        Assert.Equal(last, (await reader.GetAsync($"/{writes - 1}")).Stat);
        Assert.Equal(writes + 1, (await reader.GetChildrenAsync("/")).Names.Count);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Of_several_survivors_the_one_with_the_newest_log_counts(bool isNamedFirst) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(1);
        await using (CoordinationClient writer = await world.ConnectAsync("writer", 2))
            await writer.CreateAsync("/late");
        await world.StopAllAsync();
        var other = new ReplicaUnderTest(simulation);
        (SimulatedDisk stale, SimulatedDisk newest) = (world.DiskOf(1), world.DiskOf(2));

        Salvage.Fill(other.Disk, isNamedFirst ? [newest, stale] : [stale, newest]);

        await using RunningReplica replica = other.Start();
        await using CoordinationClient reader = await BackupWorld.ConnectAsync(simulation, replica);
        Assert.NotNull(await reader.ExistsAsync("/late"));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_later_term_counts_more_than_a_longer_log(bool isNamedFirst) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        (byte deposed, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));
        await StopWithUnansweredWritesAsync(simulation, world, deposed);
        await using (CoordinationClient writer = await world.ConnectAsync("writer", follower))
            await writer.CreateAsync("/answered");
        await world.StopAllAsync();
        var other = new ReplicaUnderTest(simulation);
        (SimulatedDisk longer, SimulatedDisk later) = (world.DiskOf(deposed), world.DiskOf(follower));
        Assert.True(EndOf(longer).Index > EndOf(later).Index && EndOf(longer).Term < EndOf(later).Term);

        Salvage.Fill(other.Disk, isNamedFirst ? [later, longer] : [longer, later]);

        await using RunningReplica replica = other.Start();
        await using CoordinationClient reader = await BackupWorld.ConnectAsync(simulation, replica);
        Assert.NotNull(await reader.ExistsAsync("/answered"));
        Assert.Null(await reader.ExistsAsync("/unanswered-0"));
    });

    [Fact]
    public Task A_damaged_snapshot_is_refused_with_advice_that_works() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await using CoordinationClient writer = await world.ConnectAsync("writer", 1);
        for (int i = 0; i < 300; i++)
            await writer.CreateAsync($"/{i}", new byte[1_000]);
        Stat last = (await writer.GetAsync("/299")).Stat;
        await world.StopAllAsync();
        (SimulatedDisk survivor, SimulatedDisk empty) = (world.DiskOf(1), new ReplicaUnderTest(simulation).Disk);
        string newest = survivor.SnapshotNames()[^1];
        using (IStorageFile file = survivor.Open(newest)!) // Not null: it is listed.
            file.Write(file.Length / 2, "damage"u8);

        StorageException refused = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivor));
        survivor.Delete(newest);

        Assert.Contains("Move the .snap file away", refused.Message, StringComparison.Ordinal);
        Assert.Equal(last.Czxid, Salvage.Fill(empty, survivor));
    });

    [Fact]
    public Task Nobody_is_advised_to_do_without_the_snapshot_that_has_replaced_the_log() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(1);
        await world.PassAsync(2_000);
        await world.WriteAsync(1_000);
        world.Start(1, 1, 2, 3);
        await world.PassAsync(2_000);
        await world.StopAllAsync();
        Assert.True(world.HasGotSnapshot(1));
        (SimulatedDisk survivor, SimulatedDisk empty) = (world.DiskOf(1), new ReplicaUnderTest(simulation).Disk);
        string[] snapshots = survivor.SnapshotNames();
        foreach (string name in snapshots)
        {
            using IStorageFile file = survivor.Open(name)!; // Not null: it is listed.
            file.Write(file.Length / 2, "damage"u8);
        }

        StorageException damaged = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivor));
        Array.ForEach(snapshots, survivor.Delete);
        StorageException missing = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivor));

        Assert.Contains(".snap is damaged", damaged.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Move the .snap file away", damaged.Message, StringComparison.Ordinal);
        Assert.Contains("holds no complete snapshot", missing.Message, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData(0, false)]
    [InlineData(DurableMark.FileBytes - 1, false)]
    public Task An_interrupted_copy_is_refused_with_advice_that_works(int? markBytes, bool hasOther) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Snapshots = new RaftReplicaOptions().Snapshots };
        await world.StartThreeAsync();
        await world.WriteAsync(10);
        Zxid last = world.Replicas[1].Ensemble.LastZxid;
        await world.StopAllAsync();
        (SimulatedDisk copy, SimulatedDisk empty) = (world.DiskOf(1), new ReplicaUnderTest(simulation).Disk);
        CutNewestSegment(copy);
        copy.Delete(DurableMark.Name);
        if (markBytes is { } bytes)
            copy.Replace(DurableMark.Name, new byte[bytes]);
        string[] files = [.. copy.Files.Keys.Order(StringComparer.Ordinal)];
        IStorage[] survivors = hasOther ? [world.DiskOf(2), copy] : [copy];

        StorageException refused = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivors));
        StorageException again = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivors));

        Assert.StartsWith(copy.Locate(DurableMark.Name), refused.Message, StringComparison.Ordinal);
        Assert.Contains("create this file with 8192 zero bytes", refused.Message, StringComparison.Ordinal);
        Assert.Equal(refused.Message, again.Message);
        Assert.Equal(files, copy.Files.Keys.Order(StringComparer.Ordinal));
        Assert.Empty(empty.Files);
        copy.Replace(DurableMark.Name, new byte[8192]);
        Assert.True(Salvage.Fill(empty, copy) < last);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_snapshot_that_is_newer_than_the_log_counts(bool hasOther) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(1);
        await world.PassAsync(2_000);
        await world.WriteAsync(10);
        Zxid ofOther = world.Replicas[2].Ensemble.LastZxid;
        SimulatedDisk other = world.DiskOf(2).Copy();
        await world.WriteAsync(300);
        await world.StopAllAsync();
        (SimulatedDisk survivor, SimulatedDisk empty) = (world.DiskOf(1), new ReplicaUnderTest(simulation).Disk);
        string name = world.DiskOf(2).SnapshotNames()[^1];
        byte[] snapshot = world.DiskOf(2).Files[name].Bytes;
        IStorage[] survivors = hasOther ? [other, survivor] : [survivor];

        survivor.Replace(name, snapshot);
        Zxid salvaged = Salvage.Fill(empty, survivors);
        survivor.Replace(name, snapshot.AsSpan(..^1).ToArray());

        Assert.True(salvaged.Value > ofOther.Value + 100);
        StorageException refused = Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivors));
        Assert.Matches($"{name} is damaged.* move the .snap file away", refused.Message);
        survivor.Delete(name);
        Assert.True(Salvage.Fill(empty, survivors) < salvaged);
    });

    [Fact]
    public Task Survivors_of_two_clusters_are_refused() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest[] survivors = [new(simulation, life: 1), new(simulation, life: 2)];
        foreach (ReplicaUnderTest survivor in survivors)
            await survivor.Start().DisposeAsync();
        SimulatedDisk empty = new ReplicaUnderTest(simulation).Disk;

        StorageException refused =
            Assert.Throws<StorageException>(() => Salvage.Fill(empty, survivors[0].Disk, survivors[1].Disk));

        Assert.Contains("belongs to another cluster", refused.Message, StringComparison.Ordinal);
        Assert.Empty(empty.Files);
    });

    [Fact]
    public async Task A_directory_in_use_or_without_data_or_mark_is_refused_and_a_stopped_one_is_taken()
    {
        DirectoryInfo root = Directory.CreateTempSubdirectory("coordination-salvage-");
        try
        {
            (string old, string fresh) = (Path.Combine(root.FullName, "old"), Path.Combine(root.FullName, "new"));
            Assert.Equal(StorageFault.Foreign, FaultOf(fresh, old));
            Assert.False(Directory.Exists(old));
            var options = new RaftReplicaOptions { Directory = old, ShutdownTimeout = TimeSpan.FromMinutes(1) };
            await using (RaftReplica running = RaftReplica.Start(options))
            {
                await using CoordinationClient client = await CoordinationClient.ConnectAsync(running.Transport);
                await client.CreateAsync("/kept");
                StorageException used = Assert.Throws<StorageException>(() => RaftReplica.SalvageReplicas(fresh, old));
                Assert.Equal(StorageFault.InUse, used.Fault);
                Assert.Contains("or by another salvage", used.Message, StringComparison.Ordinal);
            }

            File.Delete(Path.Combine(old, "lock"));
            File.Move(Path.Combine(old, DurableMark.Name), old + ".mark");
            string[] copied = Directory.GetFileSystemEntries(old);
            Assert.Equal(StorageFault.Damaged, FaultOf(fresh, old));
            Assert.Equal(copied, Directory.GetFileSystemEntries(old));
            File.Move(old + ".mark", Path.Combine(old, DurableMark.Name));

            RaftReplica.SalvageReplicas(fresh, old);

            await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = fresh });
            await using CoordinationClient reader = await CoordinationClient.ConnectAsync(replica.Transport);
            Assert.NotNull(await reader.ExistsAsync("/kept"));
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }

    /// <summary>Cuts the leader off, and stops it when its log has writes that no other replica has.</summary>
    private static async Task StopWithUnansweredWritesAsync(Simulation simulation, MemberWorld world, byte leader)
    {
        CoordinationClient client = await BackupWorld.ConnectAsync(simulation, world.Replicas[leader]);
        foreach (byte id in world.Replicas.Keys)
            world.Network.Cut(leader, id);
        Task[] writes = [.. Enumerable.Range(0, 20).Select(i => client.CreateAsync($"/unanswered-{i}").AsTask())];
        await world.PassAsync(100);
        await world.StopAsync(leader);
        await client.DisposeAsync();
        await Assert.ThrowsAnyAsync<CoordinationException>(() => Task.WhenAll(writes));
    }

    private static void CutNewestSegment(SimulatedDisk disk)
    {
        string name = SegmentName.Of(disk.List(SegmentName.Directory).Max(SegmentName.FirstBatch) ?? 0);
        byte[] bytes = disk.Files[name].Bytes;
        int end = bytes.AsSpan().LastIndexOfAnyExcept((byte)0);
        disk.Replace(name, bytes.AsSpan(0, (SegmentHeader.Size + end) / 2).ToArray());
    }

    private static LogPosition EndOf(SimulatedDisk disk)
    {
        using DataDirectory directory = DataDirectory.OpenJoined(disk.Copy());
        using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
        return recovered.Last;
    }

    private static StorageFault FaultOf(string directory, string survivor) =>
        Assert.Throws<StorageException>(() => RaftReplica.SalvageReplicas(directory, survivor)).Fault;
}
