using System.Buffers.Binary;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The oldest snapshot of a replica that refuses damaged ones.</summary>
public sealed class SnapshotCheckTests
{
    [Fact]
    public Task One_that_is_cut_at_the_end_of_any_chunk_is_refused() => Simulation.RunAsync(1, async simulation =>
    {
        (ReplicaUnderTest world, string name) = await WriteSnapshotsAsync(simulation, dataBytes: 900_000);
        byte[] whole = [.. world.Disk.Files[name].Bytes];
        List<int> starts = StartsOfChunks(world.Disk, name);
        Assert.Equal(3, starts.Count);

        foreach (int cut in starts)
        {
            Replace(world.Disk, name, whole.AsSpan(0, cut));

            StorageException refused = Assert.Throws<StorageException>(() => world.Start());

            string fault = $"disk:{name} is damaged: at offset {cut}: The snapshot ends too early.";
            Assert.StartsWith(fault, refused.Message, StringComparison.Ordinal);
        }

        Replace(world.Disk, name, whole);
        await world.Start().DisposeAsync();
    });

    [Fact]
    public Task One_whose_end_mark_spans_two_chunks_needs_both() => Simulation.RunAsync(1, async simulation =>
    {
        (ReplicaUnderTest world, string name) = await WriteSnapshotsAsync(simulation, dataBytes: 1);
        byte[] whole = [.. world.Disk.Files[name].Bytes];
        int start = Assert.Single(StartsOfChunks(world.Disk, name));
        byte[] payload = whole[(start + SnapshotFormat.ChunkHeaderBytes)..];

        for (int last = 1; last <= sizeof(ulong); last++)
        {
            byte[] first = [.. whole[..start], .. ChunkOf(payload[..^last])];
            Replace(world.Disk, name, first);
            Assert.Throws<StorageException>(() => SnapshotCheck.RequireOlderWhole(new SnapshotFiles(world.Disk)));

            Replace(world.Disk, name, [.. first, .. ChunkOf(payload[^last..])]);
            SnapshotCheck.RequireOlderWhole(new SnapshotFiles(world.Disk));
        }
    });

    [Fact]
    public Task The_refusal_of_a_first_snapshot_says_how_to_start_from_the_log() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (ReplicaUnderTest world, string name) = await WriteSnapshotsAsync(simulation, dataBytes: 1, snapshots: 1);
        int znodes = await CountZnodesAsync();
        Replace(world.Disk, name, "damaged"u8);

        StorageException refused = Assert.Throws<StorageException>(() => world.Start());
        world.Disk.Delete(name);

        Assert.EndsWith("Move the .snap file away to do without it.", refused.Message, StringComparison.Ordinal);
        Assert.Equal(znodes, await CountZnodesAsync());

        async Task<int> CountZnodesAsync()
        {
            await using RunningReplica replica = world.Start();
            await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
            return replica.Ensemble.ZnodeCount;
        }
    });

    /// <summary>Returns a stopped replica with snapshots, and the name of the oldest one.</summary>
    private static async Task<(ReplicaUnderTest World, string Name)> WriteSnapshotsAsync(
        Simulation simulation, int dataBytes, int snapshots = 2)
    {
        var world = new ReplicaUnderTest(simulation)
        {
            SegmentBytes = 1 << 20,
            Configure = static options => options.RefuseDamagedSnapshot = true,
        };
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        for (int i = 0; i < 3 || new SnapshotFiles(world.Disk).List().Count < snapshots; i++)
            await client.CreateAsync($"/{i}", new byte[i < 3 ? dataBytes : 0]);
        return (world, $"snap/{world.Disk.List("snap").Min(StringComparer.Ordinal)}");
    }

    private static List<int> StartsOfChunks(SimulatedDisk disk, string name)
    {
        using IStorageFile file = disk.Open(name)!; // Not null: it was listed.
        Assert.True(SnapshotHeader.TryRead(file, out _, out int offset));
        List<int> starts = [];
        byte[] header = new byte[SnapshotFormat.ChunkHeaderBytes];
        for (; file.Read(offset, header) > 0; offset += header.Length + BinaryPrimitives.ReadInt32LittleEndian(header))
            starts.Add(offset);
        return starts;
    }

    private static byte[] ChunkOf(byte[] payload)
    {
        byte[] header = new byte[SnapshotFormat.ChunkHeaderBytes];
        BinaryPrimitives.WriteInt32LittleEndian(header, payload.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(sizeof(int)), SnapshotFormat.Crc32C(payload));
        return [.. header, .. payload];
    }

    private static void Replace(SimulatedDisk disk, string name, ReadOnlySpan<byte> bytes)
    {
        using IStorageFile file = disk.Create(name);
        file.Write(0, bytes);
    }
}
