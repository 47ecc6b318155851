using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Replicas of two versions in one cluster: what the later adds is used when all members have it.</summary>
public sealed class FeatureLevelTests
{
    private const string TooOld = "it has feature level 1, and level 2 is in force";

    [Fact]
    public Task A_cluster_is_upgraded_member_by_member_while_it_serves() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, level: 1);
        await using CoordinationClient client = await world.ConnectAsync("a", 1, 2, 3);
        for (byte id = 1; id <= 3; id++)
        {
            await RestartAsync(world, id, level: 2);
            await client.SetAsync("/a", default);
            Assert.Equal(id == 3 ? 2 : 1, LevelOf(world, 1));
        }

        await RestartAsync(world, 1, level: 3);
        Assert.Equal([2, 2, 2], world.Replicas.Keys.Select(id => LevelOf(world, id)));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Going_back_works_until_the_last_member_is_upgraded_and_is_refused_then() =>
        Simulation.RunAsync(2, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, level: 1);
        await RestartAsync(world, 1, level: 2);
        await RestartAsync(world, 2, level: 2);
        await RestartAsync(world, 2, level: 1);
        await RestartAsync(world, 3, level: 2);
        Assert.Equal(1, LevelOf(world, 3));
        await RestartAsync(world, 2, level: 2);

        StorageException refused =
            await Assert.ThrowsAsync<StorageException>(() => RestartAsync(world, 2, level: 1));

        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.Contains(TooOld, refused.Message);
        world.FeatureLevel = 2;
        world.Start(2, 1, 2, 3);
        await using (CoordinationClient client = await world.ConnectAsync("after", 2))
            Assert.NotNull(await client.ExistsAsync("/a"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_without_a_majority_shows_the_level_that_its_directory_needs() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, level: 1);
        for (byte id = 1; id <= 3; id++)
            await RestartAsync(world, id, level: 2);
        await world.StopAllAsync();

        world.Start(1, 1, 2, 3);
        await world.PassAsync(1_000);

        Assert.Equal(2, LevelOf(world, 1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_that_has_gone_silent_can_come_back_with_the_older_version() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, level: 1);
        await RestartAsync(world, 1, level: 2);
        await RestartAsync(world, 2, level: 2);
        world.CutOff(2);
        await world.PassAsync(3_000);

        await RestartAsync(world, 3, level: 2);

        Assert.Equal(1, LevelOf(world, 1));
        await RestartAsync(world, 2, level: 1);
        world.Network.Heal();
        await world.PassAsync(3_000);
        Assert.Equal("follower", world.Replicas[2].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_new_replica_of_an_older_version_is_not_added() => Simulation.RunAsync(3, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, level: 2);
        world.FeatureLevel = 1;
        RunningReplica old = world.Start(4, 1, 2, 3, 4);
        Task added = world.AddAsync(4, over: 1);
        await world.PassAsync(5_000);

        Assert.Contains(TooOld, old.Ensemble.Failure?.Message);
        Assert.Equal([1, 2, 3], world.VotersOf(1));
        await world.StopAsync(4, isLost: true);
        world.FeatureLevel = 2;
        world.Start(4, 1, 2, 3, 4);
        await added;
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_replica_that_is_alone_is_upgraded_at_its_start() => Simulation.RunAsync(4, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { FeatureLevel = 1 };
        await world.Start().DisposeAsync();
        world.FeatureLevel = 2;
        RunningReplica later = world.Start();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(2, LevelOf(later));
        await later.DisposeAsync();
        world.FeatureLevel = 1;

        Assert.Contains(TooOld, Assert.Throws<StorageException>(() => world.Start()).Message);
    });

    [Theory, InlineData(1, false), InlineData(2, true)]
    public Task Snapshots_name_their_cluster_only_if_the_oldest_member_can_read_that(byte oldest, bool isNamed) =>
        Simulation.RunAsync(5, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, oldest);
        await RestartAsync(world, 1, level: 2);
        await using CoordinationClient client = await world.ConnectAsync("a", 1);
        for (int i = 0; i < 300; i++)
            await client.SetAsync("/a", default);

        using IReadableFile? file = new SnapshotFiles(world.DiskOf(1)).Open(world.SnapshotsOf(1)[0]);

        Assert.NotNull(file);
        Assert.True(SnapshotHeader.TryRead(file, out SnapshotHeader? header, out _));
        Assert.Equal(isNamed, header.Cluster != Guid.Empty);
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> FoundAsync(Simulation simulation, byte level)
    {
        var world = new MemberWorld(simulation) { FeatureLevel = level };
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await using CoordinationClient client = await world.ConnectAsync("founder", 1, 2, 3);
        await client.CreateAsync("/a");
        await world.PassAsync(1_000);
        return world;
    }

    private static async Task RestartAsync(MemberWorld world, byte id, byte level)
    {
        await world.StopAsync(id);
        world.FeatureLevel = level;
        world.Start(id, 1, 2, 3);
        await world.PassAsync(3_000);
    }

    /// <summary>The level in force, as <c>mntr</c> has it.</summary>
    private static long LevelOf(RunningReplica replica) =>
        replica.Ensemble.ReplicaFigures().Single(figure => figure.Key == "raft_feature_level").Value;

    private static long LevelOf(MemberWorld world, byte id) => LevelOf(world.Replicas[id]);
}
