using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica that is alive, and seconds behind the others.</summary>
public sealed class LaggingReplicaTests
{
    [Fact]
    public Task A_former_leader_that_still_applies_its_own_term_ends_no_session_of_another_replica() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation) { SessionTimeout = TimeSpan.FromSeconds(2) };
        await world.StartThreeAsync();
        byte slow = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Where(id => id != slow)];
        await using (CoordinationClient first = await world.ConnectAsync("first", others[0]))
        await using (CoordinationClient second = await world.ConnectAsync("second", others[1]))
        {
            await first.CreateAsync("/first", mode: CreateMode.Ephemeral);
            await second.CreateAsync("/second", mode: CreateMode.Ephemeral);
            world.Applying = id => simulation.TimeProvider.Work(TimeSpan.FromMilliseconds(id == slow ? 200 : 0));
            await WriteForTwoSecondsAsync(world, first);
            await DeposeAsync(world, slow, others);
            await world.PassAsync(15_000);

            Assert.NotEqual(slow, world.Leader);
            Assert.NotNull(await first.ExistsAsync("/first"));
            Assert.NotNull(await first.ExistsAsync("/second"));
        }

        await world.StopAllAsync();
    });

    [Fact]
    public Task A_leader_that_lags_too_much_to_serve_hands_over() => Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte slow = world.Leader;
        await using (CoordinationClient client = await world.ConnectAsync("client", (byte)(slow % 3 + 1)))
        {
            world.Applying = id => simulation.TimeProvider.Work(TimeSpan.FromSeconds(id == slow ? 20 : 0));
            await client.CreateAsync("/first");
            await world.PassAsync(1_000);
            await client.CreateAsync("/second");
            await world.PassAsync(8_000);
            Assert.Equal(slow, world.Leader);

            await world.PassAsync(4_000);

            Assert.NotEqual(slow, world.Leader);
            world.Applying = null;
        }

        await world.PassAsync(30_000);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_follower_that_sees_no_commit_repeats_only_the_first_of_its_commands() =>
        Simulation.RunAsync(1, async simulation =>
    {
        const int Large = 100_000;
        const int Writes = 15;
        var world = new MemberWorld(simulation) { SessionTimeout = TimeSpan.FromSeconds(40) };
        await world.StartThreeAsync();
        byte behind = world.Replicas.Keys.First(id => id != world.Leader);
        await using (CoordinationClient client = await world.ConnectAsync("client", behind))
        {
            await client.CreateAsync("/n");
            int forwarded = 0;
            world.Network.Loses = (to, message) =>
            {
                forwarded += message is PeerMessage.Commands commands ? commands.Proposals.Length : 0;
                return to == behind && message is PeerMessage.Core { Message: AppendRequest };
            };
            Task[] writes =
                [.. Enumerable.Range(0, Writes).Select(_ => client.SetAsync("/n", new byte[Large]).AsTask())];
            await world.PassAsync(20_000);

            Assert.InRange(forwarded, Writes + 1, Writes + 20);

            world.Network.Loses = static (_, _) => false;
            await Task.WhenAll(writes);
            Assert.Equal(Writes, (await client.ExistsAsync("/n"))?.Version);
        }

        await world.StopAllAsync();
    });

    private static async Task WriteForTwoSecondsAsync(MemberWorld world, CoordinationClient client)
    {
        for (int i = 0; i < 50; i++)
        {
            await client.SetAsync("/first", default);
            await world.PassAsync(40);
        }
    }

    private static async Task DeposeAsync(MemberWorld world, byte leader, byte[] others)
    {
        foreach (byte other in others)
        {
            world.Network.Cut(leader, other);
            world.Network.Break(other, leader); // So they elect another leader at once.
        }

        await world.PassAsync(400);
        world.Network.Heal();
    }
}
