using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Backups.BackupWorld;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Two young clusters have the same positions in their logs, so the files of one fit the other.</summary>
public sealed class ForeignSnapshotTests
{
    [Fact]
    public Task A_snapshot_of_another_cluster_is_named_and_left_out() => Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest own = await WriteAsync(simulation, "/own-", life: 1);
        ReplicaUnderTest other = await WriteAsync(simulation, "/other-", life: 2);
        string copied = $"snap/{other.Disk.List("snap").Order().Last()}";
        own.Disk.Delete($"snap/{own.Disk.List("snap").Order().Last()}");
        using (IStorageFile file = own.Disk.Create(copied))
            file.Write(0, other.Disk.Files[copied].Bytes);

        await using RunningReplica replica = own.Start();
        await using CoordinationClient client = await ConnectAsync(simulation, replica);

        Assert.NotNull(await client.ExistsAsync("/own-0000000000"));
        Assert.Matches(
            $"{copied} is damaged: it belongs to cluster ",
            Assert.Single(own.Log.Lines, line => line.Id == EventIds.SnapshotLeftOut).Text);
    });

    private static async Task<ReplicaUnderTest> WriteAsync(Simulation simulation, string prefix, int life)
    {
        var machine = new ReplicaUnderTest(simulation, life: life);
        await using (RunningReplica replica = machine.Start())
        {
            await using CoordinationClient client = await ConnectAsync(simulation, replica);
            for (int i = 0; i < 300; i++)
                await client.CreateAsync(prefix, default, CreateMode.PersistentSequential);
        }

        machine.Disk.Kill();
        return machine;
    }
}
