using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Members are added, removed and replaced while the cluster works.</summary>
public sealed class MemberTests
{
    [Fact]
    public Task One_replica_grows_to_three_that_go_on_without_it() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        await using CoordinationClient client = await world.ConnectAsync("a", 1, 2, 3);
        await client.CreateAsync("/a");

        world.Start(2, 1, 2);
        await world.AddAsync(2, over: 1);
        world.Start(3, 1, 2, 3);
        await world.AddAsync(3, over: 2);
        Assert.Equal([1, 2, 3], world.VotersOf(2));
        await world.StopAsync(1);
        await client.SetAsync("/a", new byte[] { 1 });

        await world.StopAllAsync();
    });

    /// <summary>It learns from the one that it names who the others are.</summary>
    [Fact]
    public Task A_new_replica_is_added_that_does_not_name_the_leader() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte follower = (byte)(world.Leader % 3 + 1);

        world.Start(4, follower, 4);
        await world.AddAsync(4, over: world.Leader);

        Assert.Equal([1, 2, 3, 4], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task One_that_is_left_alone_ends_the_sessions_that_the_others_had() =>
        Simulation.RunAsync(9, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        CoordinationClient dead = await world.ConnectAsync("dead", 2);
        await dead.CreateAsync("/lock", mode: CreateMode.Ephemeral);
        await dead.DetachAsync();
        foreach (byte other in (byte[])[2, 3])
        {
            await world.RemoveAsync(other, over: 1);
            await world.StopAsync(other);
        }

        await world.StopAsync(1);
        world.Start(1);
        await using CoordinationClient client = await world.ConnectAsync("a", 1);
        Assert.NotNull(await client.ExistsAsync("/lock"));
        await world.PassAsync(30_000);

        Assert.Null(await client.ExistsAsync("/lock"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_whose_directory_is_lost_comes_back_with_a_new_one() =>
        Simulation.RunAsync(2, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        await using CoordinationClient client = await world.ConnectAsync("a", 2, 3);
        for (int i = 0; i < 100; i++) // So many that the log's beginning is in snapshots alone.
            await client.CreateAsync("/a-", default, CreateMode.PersistentSequential);

        await world.StopAsync(1, isLost: true);
        world.Start(1, 1, 2, 3);
        await world.PassAsync(5_000);
        Assert.Null(world.Replicas[1].Members);
        await Assert.ThrowsAsync<InvalidOperationException>(() => world.AddAsync(1, over: 2));
        await world.RemoveAsync(1, over: 2);
        await world.AddAsync(1, over: 3);

        await world.StopAsync(2);
        await client.CreateAsync("/b");
        await using CoordinationClient other = await world.ConnectAsync("b", 1);
        await other.SyncAsync("/");
        Assert.NotNull(await other.ExistsAsync("/b"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task One_that_was_removed_says_so_when_it_returns_and_disturbs_nobody() =>
        Simulation.RunAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        await world.StopAsync(3);
        await world.RemoveAsync(3, over: 1);
        await world.PassAsync(2_000);
        int lines = world.LogOf(1).Lines.Count + world.LogOf(2).Lines.Count;

        RunningReplica returned = world.Start(3, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.Equal(lines, world.LogOf(1).Lines.Count + world.LogOf(2).Lines.Count); // No leader was lost or elected.
        Assert.StartsWith("Replica 3 was removed from its cluster.", returned.Ensemble.Failure?.Message);
        Assert.True(returned.Failed.IsCancellationRequested);
        Assert.Equal(StorageFault.Removed, Assert.IsType<StorageException>(returned.Ensemble.Failure).Fault);
        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public Task Any_member_can_remove_itself_also_the_leader(byte id) => Simulation.RunAsync(4, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        await using CoordinationClient client = await world.ConnectAsync("a", id, 1, 2, 3);

        await world.RemoveAsync(id, over: id);
        await client.CreateAsync("/a");

        Assert.True(world.Replicas[id].Failed.IsCancellationRequested);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_is_not_removed_as_long_as_the_others_could_not_go_on_without_it() =>
        Simulation.RunAsync(7, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        await using CoordinationClient client = await world.ConnectAsync("a", 1, 2);
        await world.StopAsync(3);
        await world.PassAsync(2_000); // Its silence has to show.

        Task removal = world.RemoveAsync(1, over: 2);
        await world.PassAsync(5_000);
        Assert.False(removal.IsCompleted);
        await client.CreateAsync("/a");

        world.Start(3, 1, 2, 3);
        await removal;
        Assert.Equal([2, 3], world.VotersOf(2));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Members_that_have_all_changed_find_each_other_by_old_options() =>
        Simulation.RunAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        for (byte id = 4; id <= 6; id++)
        {
            world.Start(id, [1, 2, 3, id]);
            await world.AddAsync(id, over: 3);
            await world.RemoveAsync((byte)(id - 3), over: id);
            await world.StopAsync((byte)(id - 3));
        }

        await world.StopAllAsync();
        for (byte id = 4; id <= 6; id++)
            world.Start(id, [1, 2, 3, id]);
        await using CoordinationClient client = await world.ConnectAsync("a", 4, 5, 6);
        await client.CreateAsync("/a");

        Assert.Equal([4, 5, 6], world.VotersOf(4));
        await world.StopAllAsync();
    });

    [Fact]
    public Task An_observer_serves_clients_and_is_not_needed_for_writes() => Simulation.RunAsync(6, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await FoundAsync(world);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner);

        await using CoordinationClient near = await world.ConnectAsync("near", 4);
        await near.CreateAsync("/a", mode: CreateMode.Ephemeral);
        Assert.Equal([1, 2, 3], world.VotersOf(4));
        await world.StopAsync(4);
        await using CoordinationClient client = await world.ConnectAsync("a", 1);
        await client.CreateAsync("/b");

        await world.StopAllAsync();
    });

    [Fact]
    public Task The_last_one_that_votes_cannot_be_removed() => Simulation.RunAsync(7, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        await world.PassAsync(1_000);

        await Assert.ThrowsAsync<InvalidOperationException>(() => world.RemoveAsync(1, over: 1));

        await world.StopAllAsync();
    });

    /// <summary>Three replicas that have founded a cluster.</summary>
    private static async Task FoundAsync(MemberWorld world)
    {
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await using CoordinationClient client = await world.ConnectAsync("founder", 1, 2, 3);
        await client.CreateAsync("/founded");
    }
}
