using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// Heartbeats and pings wait behind entries and commands. The README says how much a link must carry in a tick.
/// </summary>
public sealed class NarrowLinkTests
{
    private const int BytesPerTick = 500_000;

    [Theory]
    [InlineData(50, 6, 0)]
    [InlineData(50, 0, 6)]
    [InlineData(50, 6, 6)]
    [InlineData(250, 3, 3)]
    public Task A_burst_of_large_writes_costs_no_leader_and_no_connection(int tickMs, int atLeader, int atFollower) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            Tick = TimeSpan.FromMilliseconds(tickMs),
            SessionTimeout = TimeSpan.FromSeconds(40),
        };
        await world.StartThreeAsync();
        (byte leader, byte follower) = (world.Leader, (byte)((world.Leader % 3) + 1));
        await world.StopAsync((byte)((follower % 3) + 1));
        List<CoordinationClient> clients = [];
        for (int i = 0; i < atLeader + atFollower; i++)
            clients.Add(await world.ConnectAsync($"{i}", i < atLeader ? leader : follower));
        await clients[0].CreateAsync("/a");
        world.Network.BytesPerSecond = BytesPerTick * 1_000.0 / tickMs;
        byte[] data = new byte[1_000_000];

        Task writes = Task.WhenAll(
            clients.SelectMany(client => Enumerable.Range(0, 3).Select(_ => client.SetAsync("/a", data).AsTask())));

        while (!writes.IsCompleted)
        {
            await world.PassAsync(5);
            Assert.Equal("leader", world.Replicas[leader].Ensemble.Mode);
            Assert.Equal("follower", world.Replicas[follower].Ensemble.Mode);
        }

        await writes;
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    });
}
