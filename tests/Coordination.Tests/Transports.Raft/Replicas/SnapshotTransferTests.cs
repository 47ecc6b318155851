using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A snapshot of nine parts for a member on a distant link.</summary>
public sealed class SnapshotTransferTests
{
    private const int Part = 1 << 20;

    [Fact]
    public Task The_first_part_goes_alone_and_then_four_are_on_their_way() => Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await FillAsync(simulation);
        long confirmed = 0;
        var ahead = new List<long>();
        world.Network.Changes = (_, message) =>
        {
            confirmed = message is PeerMessage.SnapshotWanted wanted ? wanted.Offset : confirmed;
            return message;
        };
        world.Network.Sent = (_, _, message) =>
        {
            if (message is PeerMessage.SnapshotPart part)
                ahead.Add(((part.Offset - confirmed) / Part) + 1);
        };

        world.Start(away, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.Equal([1, 1, 2, 3, 4], ahead.Take(5));
        Assert.Equal((9, 4), (ahead.Count, ahead.Max()));
        Assert.Equal(world.Replicas[world.Leader].Ensemble.LastZxid, world.Replicas[away].Ensemble.LastZxid);
        Assert.DoesNotContain(world.LogOf(world.Leader).Lines, line => line.Id == EventIds.SnapshotOutdated);
        await world.StopAllAsync();
    });

    private static async Task<(MemberWorld World, byte Away)> FillAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation) { Network = { Latency = static _ => TimeSpan.FromMilliseconds(25) } };
        await world.StartThreeAsync();
        byte away = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(away);
        await using CoordinationClient client = await world.ConnectAsync("filler", world.Leader);
        for (int i = 0; i < 10; i++)
            await client.CreateAsync($"/large-{i}", new byte[900_000]);
        for (int i = 0; i < 100; i++)
            await client.CreateAsync($"/small-{i}");
        return (world, away);
    }
}
