using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A snapshot of several parts travels under random faults of the network. The snapshots of other simulated clusters
/// have one part.
/// </summary>
public sealed class FaultyTransferTests
{
    [Fact]
    public Task The_member_has_everything_ten_seconds_after_the_faults() =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 2), async simulation =>
    {
        SeededRandom random = simulation.Random.Fork("faults");
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation, random.Next(2, 7));
        SimulatedNetwork network = world.Network;
        int losses = random.Next(3); // The leader takes more in a row for a slow link, and waits longer.
        network.BytesPerSecond = (2 << 20) << random.Next(3);
        network.StrayChance = random.Chance(0.5) ? 0 : 0.2;
        network.Loses = (_, message) =>
            message is PeerMessage.SnapshotPart or PeerMessage.SnapshotWanted or PeerMessage.SnapshotNotice
            && random.Chance(0.2) && losses-- > 0;

        world.Start(away, 1, 2, 3);
        for (int faults = random.Next(1, 30); faults > 0; faults--)
        {
            await world.PassAsync(random.Next(1, 1_500));
            Disturb(network, random, away);
        }

        (losses, network.StrayChance) = (0, 0);
        network.Heal();
        await world.PassAsync(10_000);

        IEnumerable<string> lines = world.Replicas.Keys.SelectMany(
            id => world.LogOf(id).Lines.TakeLast(8).Select(line => $"{id}: {line.Text}"));
        Assert.True(world.Replicas[away].Ensemble.Mode is not null, string.Join('\n', lines));
        Assert.Single(world.Replicas.Values.Select(replica => replica.Ensemble.Digest).Distinct());
        await world.StopAllAsync();
    });

    private static void Disturb(SimulatedNetwork network, SeededRandom random, byte away)
    {
        byte other = (byte)(((away + random.Next(2)) % 3) + 1);
        (byte from, byte to) = random.Chance(0.5) ? (away, other) : (other, away);
        Action<byte, byte>[] faults = [network.Cut, network.Reset, network.Break, (_, _) => network.Heal()];
        faults[random.Next(faults.Length)](from, to);
    }
}
