using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A member that was removed and is started again with its old directory: it says so, and ends.</summary>
public sealed class RemovedMemberTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public Task One_that_served_until_it_was_removed(byte id) => Simulation.RunAsync(id, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await world.RemoveAsync(id, over: id);
        await world.PassAsync(1_000);
        await world.StopAsync(id);

        await ReturnAndCheckAsync(world, id);
    });

    [Fact]
    public Task An_observer_that_was_away() => Simulation.RunAsync(4, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner);
        await world.PassAsync(1_000); // Until it has the data.
        await world.StopAsync(4);
        await world.RemoveAsync(4);

        await ReturnAndCheckAsync(world, 4);
    });

    [Fact]
    public Task An_observer_that_was_cut_off() => Simulation.RunAsync(5, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        RunningReplica observer = world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner);
        await world.PassAsync(1_000); // Until it has the data.
        for (byte other = 1; other <= 3; other++)
            world.Network.Cut(other, 4);
        await world.RemoveAsync(4, over: 1);
        await world.PassAsync(5_000);
        Assert.False(observer.Failed.IsCancellationRequested);

        world.Network.Heal();
        await world.PassAsync(5_000);

        await CheckRemovedAsync(world, observer);
        await world.StopAllAsync();
    });

    private static async Task ReturnAndCheckAsync(MemberWorld world, byte id)
    {
        RunningReplica returned = world.Start(id, 1, 2, 3, id);
        await world.PassAsync(5_000);

        await CheckRemovedAsync(world, returned);
        Assert.Equal(
            [id],
            world.Replicas.Where(other => other.Value.Failed.IsCancellationRequested).Select(other => other.Key));
        await world.StopAllAsync();
    }

    private static async Task CheckRemovedAsync(MemberWorld world, RunningReplica replica)
    {
        Assert.True(replica.Failed.IsCancellationRequested);
        StorageException failure = Assert.IsType<StorageException>(replica.Ensemble.Failure);
        Assert.Equal(StorageFault.Removed, failure.Fault);
        Assert.StartsWith($"Replica {replica.Identity.ReplicaId} was removed from its cluster. To ", failure.Message);

        await using CoordinationClient client = await world.ConnectAsync("later", 1, 2, 3);
        await client.CreateAsync("/founded/later");
    }

    private static async Task<MemberWorld> FoundAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation);
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await using CoordinationClient client = await world.ConnectAsync("founder", 1, 2, 3);
        await client.CreateAsync("/founded");
        return world;
    }
}
