using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Backups.BackupWorld;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>A process is killed while it restores a backup. No replica mistakes the directory for a new one.</summary>
public sealed class KilledRestorationTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_replica_has_all_data_or_refuses_until_it_is_repeated(bool losesPower) =>
        Simulation.RunAsync(1, async simulation =>
    {
        byte[] backup = await SaveSmallAsync(simulation);
        int refusals = 0;
        bool isWhole = false;

        // The first two steps leave the sign of the restoration, before it reads anything.
        for (int step = 3; !isWhole; step++)
        {
            var world = new ReplicaUnderTest(simulation, life: step);
            world.Disk.Plan = (step, DiskFault.Stop);
            isWhole = await Record.ExceptionAsync(() => RestoreAsync(world.Disk, backup)) is null;
            if (losesPower)
                world.Disk.CutPower();
            else
                world.Disk.Kill();

            if (!world.Disk.Files.ContainsKey("founding"))
            {
                refusals++;
                Assert.Equal(
                    "disk:founding.tmp is left from a restoration, an import or a salvage that did not end. Repeat "
                    + "it, or delete the file to begin without its data.",
                    Assert.Throws<StorageException>(() => world.Start()).Message);
                await RestoreAsync(world.Disk, backup);
            }

            await using RunningReplica replica = world.Start();
            await using CoordinationClient client = await ConnectAsync(simulation, replica);
            Assert.Equal("kept"u8.ToArray(), (await client.GetAsync("/a")).Data);
            Assert.DoesNotContain(world.Disk.Files.Keys, name => name.StartsWith("founding", StringComparison.Ordinal));
        }

        Assert.True(refusals > 0);
    });

    [Fact]
    public async Task The_directory_shows_it_while_the_backup_is_still_read()
    {
        var disk = new SimulatedDisk(new SeededRandom(1));
        var download = new System.IO.Pipelines.Pipe();
        using var givenUp = new CancellationTokenSource();

        Task restoring = Backup.RestoreAsync(disk, download.Reader.AsStream(), givenUp.Token).AsTask();

        Assert.Throws<StorageException>(() => DataDirectory.Open(disk.Copy(), 1));
        await givenUp.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => restoring);
        Assert.Empty(disk.Files);
    }

    [Fact]
    public Task A_file_that_is_left_beside_a_member_is_deleted() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await world.Start().DisposeAsync();
        world.Disk.Create("founding.tmp").Dispose();

        await world.Start().DisposeAsync();

        Assert.DoesNotContain("founding.tmp", world.Disk.Files.Keys);
    });
}
