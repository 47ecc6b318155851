using Coordination.Recipes;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Containers;
using Coordination.Recipes.Election;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica that has failed never serves again. A client without another transport does not wait.</summary>
public sealed class FailedReplicaTests
{
    [Fact]
    public Task Its_client_and_a_new_one_are_told_so() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        world.Disk.MakeReadOnly();

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await client.CreateAsync("/a"));
        var later = await Assert.ThrowsAsync<ObjectDisposedException>(async () => await client.ExistsAsync("/a"));
        await Assert.ThrowsAsync<ObjectDisposedException>(() => BackupWorld.ConnectAsync(simulation, replica));

        Assert.Contains("has failed", later.Message, StringComparison.Ordinal);
    });

    [Fact]
    public Task A_cache_and_a_latch_do_not_end_as_if_they_were_disposed() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        await using ZnodeCache cache = await client.CacheAsync("/");
        await using LeaderLatch latch = client.Election("/election").StartLatch();
        await latch.WatchAsync().FirstAsync(static change => change.IsLeader);
        world.Disk.MakeReadOnly();

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await client.CreateAsync("/a"));

        var ended = await Assert.ThrowsAsync<ObjectDisposedException>(async () => await cache.WatchAsync().LastAsync());
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await latch.WatchAsync().LastAsync());
        Assert.Contains("has failed", ended.Message, StringComparison.Ordinal);
        Assert.Same(ended, cache.Failure);
        Assert.False(latch.IsLeader);
    });

    [Fact]
    public Task Nor_do_the_streams_of_pools_and_containers() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        Task[] streams =
        [
            client.ResourcePool("/pool").WatchAsync().CountAsync().AsTask(),
            client.Containers().WatchAsync().CountAsync().AsTask(),
            client.ContainerRuns().WatchAsync().CountAsync().AsTask(),
        ];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        world.Disk.MakeReadOnly();

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await client.CreateAsync("/a"));

        foreach (Task stream in streams)
        {
            var ended = await Assert.ThrowsAsync<ObjectDisposedException>(() => stream);
            Assert.Contains("has failed", ended.Message, StringComparison.Ordinal);
        }
    });

    [Fact]
    public Task A_callback_that_throws_is_logged_and_stops_no_other() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await BackupWorld.ConnectAsync(simulation, replica);
        bool isTold = false;
        replica.Failed.Register(() => isTold = true);
        replica.Failed.Register(() => throw new InvalidOperationException("It runs first."));
        world.Disk.MakeReadOnly();

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await client.CreateAsync("/a"));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.True(isTold);
        Assert.Single(world.Log.Lines, line => line.Id == EventIds.CallbackFailed);
    });
}
