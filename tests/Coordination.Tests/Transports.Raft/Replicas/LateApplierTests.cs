using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A client has only the replica of its own process, which answers late. Its time-out is 10 s.</summary>
public sealed class LateApplierTests
{
    private TimeSpan _lag;

    [Theory, InlineData(6), InlineData(8)]
    public Task It_keeps_its_connection_while_the_replica_applies_seconds_late(int seconds) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, CoordinationClient client) = await StartAsync(simulation);
        ICoordinationSession session = client.Session;

        _lag = TimeSpan.FromSeconds(seconds);
        for (Task written = client.CreateAsync("/mine").AsTask(); !written.IsCompletedSuccessfully;)
        {
            await world.PassAsync(50);
            Assert.Equal((ConnectionState.Connected, false), (client.State, written.IsFaulted));
        }

        Assert.True(session.IsValid);
        await StopAsync(world, client);
    });

    [Fact]
    public Task It_ends_its_ephemeral_znodes_after_a_lost_session_although_the_replica_is_late() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, CoordinationClient client) = await StartAsync(simulation);
        await using CoordinationClient witness = await world.ConnectAsync("witness", world.Leader);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        ICoordinationSession session = client.Session;

        _lag = TimeSpan.FromSeconds(7);
        world.Replicas[4].Ensemble.TrySuspend(TimeSpan.Zero);
        await world.PassAsync(60_000);

        Assert.False(session.IsValid);
        Assert.Null(await witness.ExistsAsync("/mine"));
        Assert.Equal(ConnectionState.Connected, client.State);
        await witness.DisposeAsync();
        await StopAsync(world, client);
    });

    [Fact]
    public Task It_gives_up_on_a_write_after_five_time_outs() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, CoordinationClient client) = await StartAsync(simulation);
        world.Network.Loses = static (_, message) => message is PeerMessage.Commands;

        Task written = client.CreateAsync("/mine").AsTask();
        await PassWithWritesAsync(world, seconds: 49);
        Assert.Equal(ConnectionState.Connected, client.State);
        await PassWithWritesAsync(world, seconds: 15);

        Assert.True(written.IsCompleted);
        await Assert.ThrowsAnyAsync<CoordinationException>(() => written);
        world.Network.Loses = static (_, _) => false;
        await StopAsync(world, client);
    });

    private static async Task PassWithWritesAsync(MemberWorld world, int seconds)
    {
        for (int i = 0; i < seconds * 2; i++)
            await Task.WhenAll(world.WriteAsync(1), world.PassAsync(500));
    }

    private async Task<(MemberWorld, CoordinationClient)> StartAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.AppliesOn = new DiskQueue(simulation.TimeProvider, () => _lag);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4);
        return (world, await BackupWorld.ConnectAsync(simulation, world.Replicas[4]));
    }

    private async Task StopAsync(MemberWorld world, CoordinationClient client)
    {
        _lag = TimeSpan.Zero;
        await client.DisposeAsync();
        await world.PassAsync(10_000);
        await world.StopAllAsync();
    }
}
