using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Each operation of the disk during a start fails once. The application may try again at once.</summary>
public sealed class FailedStartTests
{
    [Theory, InlineData(false), InlineData(true)]
    public Task A_first_start_leaves_no_file_open(bool isRestored) => Simulation.RunAsync(1, async simulation =>
    {
        var disk = new SimulatedDisk(simulation.Random);
        if (isRestored)
            await BackupWorld.RestoreAsync(disk, await BackupWorld.SaveSmallAsync(simulation));

        List<SimulatedDisk> failed = await FailEachStepAsync(simulation, disk, DiskFault.Error);

        Assert.All(failed, left => Assert.Equal(0, left.OpenFiles));
    });

    [Fact]
    public Task The_copy_of_a_torn_file_does_not_take_the_room_that_the_start_lacks() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await world.Start().DisposeAsync();
        using (DataDirectory directory = DataDirectory.Open(world.Disk, 1, StorageWorld.Options()))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            long next = log.Last.Index + 1;
            world.Disk.Plan = (world.Disk.Steps + 1, DiskFault.Error);
            Assert.Throws<StorageException>(
                () => log.Append(StorageWorld.Write(StorageWorld.Entries(next, next, log.Last.Term, bytes: 2_000))));
        }

        List<SimulatedDisk> failed = await FailEachStepAsync(simulation, world.Disk, DiskFault.Full);
        await world.Start().DisposeAsync();

        Assert.All(failed, left => Assert.DoesNotContain(left.Files.Keys, IsCopy));
        Assert.Contains(world.Disk.Files.Keys, IsCopy);

        static bool IsCopy(string name) => name.EndsWith(".torn", StringComparison.Ordinal);
    });

    /// <summary>Returns the disks on which the start has thrown.</summary>
    private static async Task<List<SimulatedDisk>> FailEachStepAsync(
        Simulation simulation, SimulatedDisk original, DiskFault fault)
    {
        List<SimulatedDisk> failed = [];
        bool isReached = true;
        for (int step = 1; isReached; step++)
        {
            SimulatedDisk disk = original.Copy();
            disk.Plan = (step, fault);
            try
            {
                await using RunningReplica replica = new ReplicaUnderTest(simulation) { Disk = disk }.Start();
                isReached = disk.Steps >= step;
                disk.Spare();
            }
            catch (StorageException) when (disk.Steps >= step)
            {
                failed.Add(disk);
            }
        }

        Assert.NotEmpty(failed);
        return failed;
    }
}
