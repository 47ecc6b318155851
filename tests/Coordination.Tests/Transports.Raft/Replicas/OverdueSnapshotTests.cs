using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica that is killed again and again must still finish snapshots.</summary>
public sealed class OverdueSnapshotTests
{
    // A snapshot is due after 30 to 50 entries, and overdue after 80.
    [Theory]
    [InlineData(55, false)]
    [InlineData(100, true)]
    public Task Only_the_first_snapshot_after_a_start_with_a_long_log_is_hurried(int sets, bool isHurried) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { Configure = options => options.Snapshots = new() };
        await using (RunningReplica first = world.Start())
            await SetAsync(simulation, first, sets);
        world.Configure = null;

        await using RunningReplica second = world.Start();
        await SetAsync(simulation, second, times: 1);
        Assert.Single(new SnapshotFiles(world.Disk).List());
        Assert.Equal(isHurried, second.IsSnapshotHurried);

        await SetAsync(simulation, second, times: 55);
        Assert.False(second.IsSnapshotHurried);
    });

    private static async Task SetAsync(Simulation simulation, RunningReplica replica, int times)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random });
        for (int i = 0; i < times; i++)
            await client.SetAsync("/", new byte[1]);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
    }
}
