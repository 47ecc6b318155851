using Coordination.Recipes.Caching;
using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A replica restarts without a majority, and serves reads. It stores its commit index only with later entries, so it
/// has not applied the last write that it showed before.
/// </summary>
public sealed class ReadOnlyRestartTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_client_that_has_seen_more_waits_for_the_majority(bool hasSessionOfQuorum) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using CoordinationClient writer = await world.ConnectAsync("writer", 1);
        await WriteAndLoseMajorityAsync(world, writer);
        await using CoordinationClient reader = await world.ConnectAsync("reader", 1);
        CoordinationClient client = hasSessionOfQuorum ? writer : reader;
        Assert.NotNull(await client.ExistsAsync("/last"));

        await RestartAsync(world);

        Task<bool> found = FindLastAsync(client);
        await world.PassAsync(5 * (int)world.SessionTimeout.TotalMilliseconds); // The client gives its session up.
        Assert.False(found.IsCompleted);
        world.Start(2, 1, 2, 3);
        Assert.True(await found);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_sound_cluster_with_a_long_tick_is_not_read_only_at_its_start() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true, Tick = TimeSpan.FromSeconds(1) };
        await world.StartThreeAsync();
        await world.WriteAsync(3);
        await world.StopAllAsync();

        await world.StartThreeAsync();

        Assert.DoesNotContain("read-only", world.Replicas.Values.Select(replica => replica.Ensemble.Mode));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_new_client_reads_older_data_than_the_replica_has_shown() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using CoordinationClient writer = await world.ConnectAsync("writer", 1);
        await WriteAndLoseMajorityAsync(world, writer);

        await RestartAsync(world);

        await using CoordinationClient client = await world.ConnectAsync("new", 1);
        Assert.NotNull(await client.ExistsAsync("/first"));
        Assert.Null(await client.ExistsAsync("/last"));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_reader_moves_to_a_majority_that_only_its_other_transport_reaches() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using CoordinationClient writer = await world.ConnectAsync("writer", 1);
        await WriteAndLoseMajorityAsync(world, writer);
        await using CoordinationClient reader = await world.ConnectAsync("reader", 1, 2);
        Assert.Equal(ConnectionState.ConnectedReadOnly, reader.State);

        world.Start(2, 1, 2, 3);
        world.Start(3, 1, 2, 3);
        world.CutOff(1);
        await world.PassAsync(20_000);

        Assert.Equal(ConnectionState.Connected, reader.State);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_cache_is_filled_without_a_majority_and_follows_when_it_returns() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using CoordinationClient writer = await world.ConnectAsync("writer", 1);
        await WriteAndLoseMajorityAsync(world, writer);
        await RestartAsync(world);
        await using CoordinationClient reader = await world.ConnectAsync("reader", 1);

        await using ZnodeCache cache = await reader.CacheAsync(ZPath.Root);

        Assert.NotNull(cache.Current["/first"]);
        Assert.Null(cache.Current["/last"]);
        world.Start(2, 1, 2, 3);
        await world.PassAsync(20_000);
        Assert.NotNull(cache.Current["/last"]);
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_wait_for_a_container_does_not_end_by_old_data() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using CoordinationClient client = await world.ConnectAsync("writer", 1);
        await WriteAndLoseMajorityAsync(world, client);

        Task waiting = client.ContainerRuns().WaitUntilSettledAsync("h", "web").AsTask();
        await world.PassAsync(20_000);

        Assert.False(waiting.IsCompleted);
        world.Start(2, 1, 2, 3);
        await waiting;
        await world.StopAllAsync();
    });

    private static async Task WriteAndLoseMajorityAsync(MemberWorld world, CoordinationClient writer)
    {
        await writer.CreateAsync("/first");
        await writer.CreateAsync("/last");
        foreach (byte id in (byte[])[2, 3])
        {
            world.Network.Cut(1, id);
            world.Network.Cut(id, 1);
        }

        await world.StopAsync(2);
        await world.StopAsync(3);
        world.Network.Heal();
        await WaitForReadOnlyAsync(world);
    }

    private static async Task RestartAsync(MemberWorld world)
    {
        Zxid shown = world.Replicas[1].Ensemble.LastZxid;
        await world.StopAsync(1);
        world.Start(1, 1, 2, 3);
        await WaitForReadOnlyAsync(world);
        Assert.True(world.Replicas[1].Ensemble.LastZxid < shown);
    }

    private static async Task WaitForReadOnlyAsync(MemberWorld world)
    {
        while (world.Replicas[1].Ensemble.Mode != "read-only")
            await world.PassAsync(100);
    }

    /// <summary>Asks until a server answers.</summary>
    private static async Task<bool> FindLastAsync(CoordinationClient client)
    {
        while (true)
        {
            try
            {
                return await client.ExistsAsync("/last") is not null;
            }
            catch (CoordinationException error)
                when (error.Code is ErrorCode.SessionExpired or ErrorCode.OperationTimeout)
            {
                // No server has taken the client yet.
            }
        }
    }
}
