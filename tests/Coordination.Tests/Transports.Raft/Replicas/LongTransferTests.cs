using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Member 3 returns, and needs a snapshot that takes longer than all timers of a replica.</summary>
public sealed class LongTransferTests
{
    // A connection without answers is then replaced after 6 s.
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    [Theory, InlineData(2), InlineData(6)]
    public Task It_ends_if_the_leader_has_joined_meanwhile(byte leader) => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        await LetLeadAsync(world, leader);
        await FillAsync(world, megabytes: 8);

        ReturnWithSlowDisk(simulation, world);

        await CheckServedAsync(world);
        Assert.Equal(leader, world.Leader);
        Assert.DoesNotContain(world.LogOf(leader).Lines, line => line.Id == EventIds.SendingStopped);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_is_continued_if_the_answers_to_such_a_leader_are_swallowed() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        await LetLeadAsync(world, 6);
        await FillAsync(world, megabytes: 8);
        ReturnWithSlowDisk(simulation, world);
        await world.PassAsync(4_000);

        world.Network.Swallow(3, 6);
        await world.PassAsync(30_000);

        Assert.Equal("follower", world.Replicas[3].Ensemble.Mode);
        Assert.Single(world.LogOf(3).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_ends_if_the_leader_has_no_majority_without_it() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        await FillAsync(world, megabytes: 12);
        await world.StopAsync(world.Leader);

        ReturnWithSlowDisk(simulation, world);

        await CheckServedAsync(world);
        Assert.Single(world.LogOf(3).Lines, line => line.Id == EventIds.ReceivesSnapshot);
        Assert.Single(world.LogOf(world.Leader).Lines, line => line.Id == EventIds.AwaitsMajority);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_ends_if_a_part_takes_longer_than_an_election() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        await FillAsync(world, megabytes: 3);
        await world.StopAsync(world.Leader);
        world.Network.BytesPerSecond = 300_000;

        world.Start(3, 1, 2, 3);

        await CheckServedAsync(world);
        await world.StopAllAsync();
    });

    [Fact]
    public Task It_ends_with_any_mix_of_slow_parts() =>
        Simulation.SweepAsync(TestScale.Cases(3, quick: 1), async simulation =>
    {
        SeededRandom random = simulation.Random.Fork("mix");
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        if (random.Chance(0.3))
            await LetLeadAsync(world, random.Chance(0.5) ? (byte)2 : (byte)6);
        await FillAsync(world, megabytes: random.Next(1, 6));
        if (random.Chance(0.6))
            await world.StopAsync(world.Replicas.Keys.ElementAt(random.Next(world.Replicas.Count)));
        TimeSpan latency = random.NextTime(TimeSpan.Zero, 2 * Tick);
        world.Network.Latency = draw => draw.NextTime(latency / 2, latency);
        world.Network.BytesPerSecond = 500_000 << random.Next(6);
        world.WritesOn = new SlowReceipt(simulation.TimeProvider, random.NextTime(TimeSpan.Zero, 20 * Tick));

        world.Start(3, 1, 2, 3);

        await CheckServedAsync(world);
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_removal_of_another_member_waits_for_it_and_writes_go_on() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartWithoutThirdAsync(simulation);
        await FillAsync(world, megabytes: 4);
        byte leader = world.Leader;
        ReturnWithSlowDisk(simulation, world);
        await world.PassAsync(500);

        Task removing = world.RemoveAsync((byte)(3 - leader), over: leader);
        await world.PassAsync(500);
        await using (CoordinationClient client = await world.ConnectAsync("meanwhile", leader))
            await client.CreateAsync("/meanwhile");

        Assert.Empty(world.SnapshotsOf(3));
        await removing;
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> StartWithoutThirdAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation) { Tick = Tick };
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        await world.StopAsync(3);
        await world.PassAsync(1_000);
        return world;
    }

    private static async Task FillAsync(MemberWorld world, int megabytes)
    {
        await using CoordinationClient client = await world.ConnectAsync("writer", world.Leader);
        for (int i = 0; i < 70; i++)
            await client.CreateAsync($"/z{i}", new byte[i < megabytes ? 1_000_000 : 0]);
    }

    private static void ReturnWithSlowDisk(Simulation simulation, MemberWorld world)
    {
        world.WritesOn = new SlowReceipt(simulation.TimeProvider, TimeSpan.FromSeconds(1.2));
        world.Start(3, 1, 2, 3);
    }

    private static async Task CheckServedAsync(MemberWorld world)
    {
        for (int seconds = 0; seconds < 180 && world.Replicas[3].Ensemble.Mode is null; seconds++)
            await world.PassAsync(1_000);
        IEnumerable<string> lines = world.Replicas.Keys.SelectMany(
            id => world.LogOf(id).Lines.TakeLast(20).Select(line => $"{id}: {line.Text}"));
        Assert.True(world.Replicas[3].Ensemble.Mode is not null, string.Join('\n', lines));
        Assert.NotEmpty(world.SnapshotsOf(3));
    }

    private static async Task LetLeadAsync(MemberWorld world, byte leader)
    {
        await JoinAsync(4);
        await world.RemoveAsync(2, over: 1);
        await world.StopAsync(2, isLost: true);
        await JoinAsync(leader);

        world.Network.Loses = (to, message) => to != leader && message is PeerMessage.Core { Message: VoteAnswer };
        world.CutOff(world.Leader);
        await world.PassAsync(1_000);
        world.Network.Heal();
        await world.PassAsync(3_000);
        world.Network.Loses = static (_, _) => false;

        Task JoinAsync(byte id)
        {
            world.Start(id, 1, 3, id);
            return world.AddAsync(id, over: 1);
        }
    }
}
