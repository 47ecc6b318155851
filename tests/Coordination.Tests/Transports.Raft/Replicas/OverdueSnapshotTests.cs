using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica that is killed again and again must still finish snapshots.</summary>
public sealed class OverdueSnapshotTests
{
    // A snapshot is due after 30 to 50 entries, and overdue after 80. A start takes one after 480 to 800.
    [Theory]
    [InlineData(55, false, false)]
    [InlineData(100, true, false)]
    [InlineData(900, true, true)]
    public Task Only_the_first_snapshot_after_a_start_with_a_long_log_is_hurried(
        int sets, bool isHurried, bool isTakenByStart) => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation)
        {
            EntriesPerDigest = 0,
            Configure = options => options.Snapshots = new(),
        };
        await using (RunningReplica first = world.Start())
            await SetAsync(simulation, first, sets);
        world.Configure = null;

        await using RunningReplica second = world.Start();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(isTakenByStart, new SnapshotFiles(world.Disk).List().Count > 0);
        await SetAsync(simulation, second, times: 1);
        Assert.Single(new SnapshotFiles(world.Disk).List());
        Assert.Equal(isHurried, second.IsSnapshotHurried);

        await SetAsync(simulation, second, times: 100); // They come at once, so this snapshot is overdue too.
        Assert.False(second.IsSnapshotHurried);
    });

    private static async Task SetAsync(Simulation simulation, RunningReplica replica, int times)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random });
        await Task.WhenAll(Enumerable.Range(0, times).Select(_ => client.SetAsync("/", new byte[1]).AsTask()));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
    }
}
