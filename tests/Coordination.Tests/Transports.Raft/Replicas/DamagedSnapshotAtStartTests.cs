using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A whole replica starts from a directory in which one byte of a snapshot has changed.</summary>
public sealed class DamagedSnapshotAtStartTests
{
    // A quick run changes only some bytes.
    private static readonly int ByteStep = TestScale.Factor > 1 ? 1 : 101;

    [Fact]
    public Task Every_byte_of_the_newest_may_change_and_the_state_is_the_same() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var sound = new ReplicaUnderTest(simulation);
        UInt128 digest = await FillAsync(simulation, sound);
        string name = sound.Disk.SnapshotNames()[^1];

        for (int offset = 0; offset < sound.Disk.Files[name].Bytes.Length; offset += ByteStep)
        {
            var damaged = new ReplicaUnderTest(simulation, life: offset + 1) { Disk = sound.Disk.Copy() };
            damaged.Disk.Files[name].Bytes[offset] ^= (byte)simulation.Random.Next(1, 256);

            await using RunningReplica replica = damaged.Start();
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(100));

            Assert.Equal(digest, replica.Ensemble.Digest);
            Assert.Contains(damaged.Log.Lines, line => line.Text.Contains(name, StringComparison.Ordinal));
        }
    });

    /// <summary>A crash has left the restored tree beside the snapshot that was made of it.</summary>
    [Fact]
    public Task A_refused_start_keeps_the_tree_that_the_cluster_began_with() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await FillAsync(simulation, world);
        world.Disk.Create("founding").Dispose();
        foreach (string name in world.Disk.SnapshotNames())
            world.Disk.Files[name].Bytes[^1] ^= 1;

        Assert.Equal(StorageFault.Damaged, Assert.Throws<StorageException>(() => world.Start()).Fault);

        Assert.Contains("founding", world.Disk.Files.Keys);
    });

    private static async Task<UInt128> FillAsync(Simulation simulation, ReplicaUnderTest world)
    {
        await using RunningReplica replica = world.Start();
        await using (CoordinationClient client = await simulation.ConnectAsync(replica))
        {
            for (int i = 0; i < 10; i++)
                await client.CreateAsync($"/{i}", new[] { (byte)i });
            for (int i = 0; world.Disk.SnapshotNames().Length < 2; i++)
                await client.SetAsync($"/{i % 10}", new[] { (byte)i });
        }

        return replica.Ensemble.Digest;
    }
}
