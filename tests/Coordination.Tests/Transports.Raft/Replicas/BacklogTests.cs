using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A follower that stores entries faster than it applies them.</summary>
public sealed class BacklogTests
{
    private const int DataBytes = 1_000;
    private const int EntriesAtLimit = 10;
    private const int EntriesPerMessage = 64;
    private const int Writes = 400;

    /// <summary>If the other follower is cut off, the writes wait for the slow one.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public Task A_slow_follower_takes_entries_up_to_its_limit_and_catches_up_later(bool isNeeded) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { BacklogBytes = EntriesAtLimit * DataBytes };
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte slow = (byte)(leader % 3 + 1);
        await world.StopAsync(slow);
        world.AppliesOn = new DiskQueue(simulation.TimeProvider, static () => TimeSpan.FromSeconds(1));
        world.Start(slow, 1, 2, 3);
        await world.PassAsync(5_000);
        if (isNeeded)
            world.CutOff((byte)(slow % 3 + 1));
        await using CoordinationClient client = await world.ConnectAsync("writer", leader);
        await client.CreateAsync("/a");

        long mostWaiting = 0;
        for (int i = 0; i < Writes; i++)
        {
            await client.SetAsync("/a", new byte[DataBytes]);
            mostWaiting = Math.Max(mostWaiting, Figure(slow, "raft_stable") - Figure(slow, "raft_applied"));
        }

        await world.PassAsync(30_000);

        // Messages that arrive together pass together.
        Assert.InRange(mostWaiting, EntriesAtLimit - 1, EntriesAtLimit + (2 * EntriesPerMessage));
        Assert.Equal(Figure(leader, "raft_applied"), Figure(slow, "raft_applied"));
        Assert.Equal(leader, world.Leader);
        await world.StopAllAsync();

        long Figure(byte id, string name) =>
            world.Replicas[id].Ensemble.ReplicaFigures().Single(figure => figure.Key == name).Value;
    });

    [Theory, InlineData(false), InlineData(true)]
    public Task A_follower_that_takes_no_entries_does_not_get_them_again_and_again(bool isDiskStalled) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { BacklogBytes = EntriesAtLimit * DataBytes };
        await world.StartThreeAsync();
        (byte leader, byte slow) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await world.StopAsync(slow);
        TimeSpan delay = TimeSpan.Zero;
        var stalling = new DiskQueue(simulation.TimeProvider, () => delay);
        world.WritesOn = isDiskStalled ? stalling : null;
        world.AppliesOn = isDiskStalled ? null : stalling;
        world.Start(slow, 1, 2, 3);
        await world.PassAsync(1_000);
        await using CoordinationClient client = await world.ConnectAsync("writer", leader);
        delay = TimeSpan.FromSeconds(5);
        for (int i = 0; i < 2 * EntriesAtLimit; i++)
            await client.CreateAsync($"/z{i}", new byte[DataBytes]);
        int repeats = 0;
        world.Network.Sent = (_, to, message) => repeats +=
            to == slow && message is PeerMessage.Core { Message: AppendRequest { Entries.Length: > 3 } } ? 1 : 0;

        world.Network.Break(leader, slow);
        await world.PassAsync(3_000);

        Assert.Equal(1, repeats);
        delay = TimeSpan.Zero;
        await world.PassAsync(10_000);
        Assert.Equal(world.Replicas[leader].Ensemble.Digest, world.Replicas[slow].Ensemble.Digest);
        await world.StopAllAsync();
    });
}
