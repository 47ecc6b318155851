using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Single messages of a transfer of nine parts are lost, and neither side is told.</summary>
public sealed class LostSnapshotMessageTests
{
    private const int Part = 1 << 20;
    private const long Refused = PeerMessage.SnapshotWanted.Refused;

    [Theory]
    [InlineData(0), InlineData(4), InlineData(7), InlineData(8)]
    public Task After_a_lost_part_the_member_serves_within_ten_seconds(int lost) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation);

        await LoseOnceAsync(
            world, away, message => message is PeerMessage.SnapshotPart part && part.Offset == lost * Part);
    });

    [Theory]
    [InlineData(1), InlineData(5), InlineData(8), InlineData(9)]
    public Task After_a_lost_confirmation_the_member_serves_within_ten_seconds(int lost) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation);
        int answers = 0;

        await LoseOnceAsync(world, away, message => message is PeerMessage.SnapshotWanted && ++answers == lost);
    });

    [Fact]
    public Task After_all_answers_to_the_last_part_are_lost_the_member_serves_within_ten_seconds() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation);
        byte leader = world.Leader;
        world.Network.BytesPerSecond = 4 * Part;
        world.Network.Changes = (_, message) =>
        {
            if (message is PeerMessage.SnapshotPart { Offset: 8 * Part })
                world.Network.Cut(away, leader);
            return message;
        };
        world.Start(away, 1, 2, 3);
        await world.PassAsync(6_000);
        Assert.True(world.HasGotSnapshot(away));
        await world.WriteAsync(1);

        world.Network.Heal();
        await world.PassAsync(10_000);

        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        Assert.Single(world.LogOf(away).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        await world.StopAllAsync();
    });

    [Fact]
    public Task After_a_lost_refusal_the_member_serves_within_ten_seconds() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation);
        int damaged = 0;
        world.Network.Changes = (_, message) => message is PeerMessage.SnapshotPart { Offset: Part } part
            && damaged++ == 0 ? part with { Bytes = new byte[Part] } : message;

        await LoseOnceAsync(world, away, message => message is PeerMessage.SnapshotWanted { Offset: Refused });
    });

    /// <summary>A check takes no virtual time. So the last part waits, and the notices are those of a check.</summary>
    [Theory, InlineData(50, false), InlineData(50, true), InlineData(1_000, false)]
    public Task A_long_check_is_not_taken_for_a_loss(int tickMs, bool pauses) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation, tickMs: tickMs);
        byte leader = world.Leader;
        var receipt = new SlowReceipt(simulation.TimeProvider, TimeSpan.Zero);
        world.WritesOn = receipt;
        world.Network.BytesPerSecond = 4 * Part;
        world.Network.Changes = (_, message) =>
        {
            if (message is PeerMessage.SnapshotPart { Offset: 8 * Part })
                receipt.Delay = TimeSpan.FromSeconds(50);
            return message is PeerMessage.SnapshotNotice notice ? notice with { Sender = leader } : message;
        };

        world.Start(away, 1, 2, 3);
        await world.PassAsync(10_000);
        world.Network.Loses = (_, message) => pauses && message is PeerMessage.SnapshotNotice;
        await world.PassAsync(4_000);
        world.Network.Loses = static (_, _) => false;
        await world.PassAsync(31_000);
        Assert.False(world.HasGotSnapshot(away));
        await world.PassAsync(15_000);

        Assert.True(world.HasGotSnapshot(away));
        Assert.Equal(pauses ? 2 : 1, world.LogOf(leader).Lines.Count(line => line.Id == EventIds.SendsSnapshot));
        receipt.Delay = TimeSpan.Zero;
        await world.StopAllAsync();
    });

    [Fact]
    public Task Earlier_losses_do_not_lengthen_the_wait_after_the_next_one() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await SnapshotTransferTests.FillAsync(simulation, largeZnodes: 20);
        world.Network.BytesPerSecond = 4 * Part;
        var lost = new HashSet<long>();
        world.Network.Loses = (_, message) =>
            message is PeerMessage.SnapshotPart part && part.Offset / Part % 3 == 2 && lost.Add(part.Offset / Part);

        world.Start(away, 1, 2, 3);
        await world.PassAsync(30_000);

        Assert.Equal((6, "follower"), (lost.Count, world.Replicas[away].Ensemble.Mode));
        await world.StopAllAsync();
    });

    private static async Task LoseOnceAsync(MemberWorld world, byte away, Func<PeerMessage, bool> isWanted)
    {
        bool isLost = false;
        world.Network.BytesPerSecond = 8 * Part;
        world.Network.Loses = (_, message) => !isLost && (isLost = isWanted(message));

        world.Start(away, 1, 2, 3);
        await world.WriteAsync(1);
        await world.PassAsync(10_000);

        Assert.True(isLost);
        Assert.Equal("follower", world.Replicas[away].Ensemble.Mode);
        Assert.Equal(world.Replicas[world.Leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        await world.StopAllAsync();
    }
}
