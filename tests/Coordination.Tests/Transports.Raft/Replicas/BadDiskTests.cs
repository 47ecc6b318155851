using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A disk that fails or hangs while no write of a client would notice it.</summary>
public sealed class BadDiskTests
{
    // The next file of the log is created, written and synced, in one step each. To create it also fails if the
    // application has used up the file handles, which says nothing about the disk.
    [Theory, InlineData(1, false), InlineData(2, true), InlineData(3, true)]
    public Task An_idle_replica_fails_if_the_next_file_of_its_log_cannot_be_written(int step, bool fails) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var preparing = new LaterWork();
        var world = new ReplicaUnderTest(simulation) { PreparesOn = preparing };
        await using RunningReplica replica = world.Start();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        world.Disk.Plan = (world.Disk.Steps + step, DiskFault.Error);

        preparing.Run();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2));

        Assert.Equal(fails, replica.Failed.IsCancellationRequested);
        Assert.Equal(fails ? "disk:log/next failed." : null, replica.Ensemble.Failure?.Message);
    });

    [Fact]
    public Task Disposing_does_not_wait_for_a_disk_that_hangs_and_keeps_the_directory_locked() =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeSpan latency = TimeSpan.Zero;
        var disk = new DiskQueue(simulation.TimeProvider, () => latency);
        var world = new ReplicaUnderTest(simulation) { WritesOn = disk };
        RunningReplica replica = world.Start();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        latency = TimeSpan.FromMinutes(1);
        await using var client = new BareConnection(simulation.TimeProvider);
        _ = client.ConnectAsync(new ReplicaTransport(replica.Ensemble), default, latency, Zxid.None).AsTask();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        TimeSpan before = simulation.Elapsed;

        await replica.DisposeAsync();

        Assert.InRange((simulation.Elapsed - before).TotalSeconds, 6, 7);
        Assert.Single(world.Log.Lines, line => line.Id == EventIds.StoppedLate);
        Assert.Equal(StorageFault.InUse, Assert.Throws<StorageException>(() => world.Start()).Fault);
        latency = TimeSpan.Zero;
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
        await world.Start().DisposeAsync();
    });
}
