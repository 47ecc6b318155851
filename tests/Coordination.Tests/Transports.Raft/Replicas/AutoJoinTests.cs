using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Replicas with empty directories that add themselves.</summary>
public sealed class AutoJoinTests
{
    [Fact]
    public Task Each_member_in_turn_loses_its_directory_and_nothing_is_lost() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();
        for (byte id = 1; id <= 3; id++)
        {
            await using (CoordinationClient before = await world.ConnectAsync($"before {id}", id))
                await before.CreateAsync($"/{id}");
            await world.StopAsync(id, isLost: true);
            world.Start(id, 1, 2, 3);
            await world.PassAsync(15_000);
            AssertVotes(world, id);
            Assert.Contains(EventIds.AsksToJoin, EventsOf(world, id));
            Assert.DoesNotContain(EventIds.OtherDirectory, EventsOf(world, id));
            Assert.Contains(world.LogOf(world.Leader).Lines, line =>
                line.Id == EventIds.MemberReplaced && line.Text.Contains($"host{id}:1", StringComparison.Ordinal));
        }

        await using (CoordinationClient after = await world.ConnectAsync("after", 1))
            Assert.Equal(["1", "2", "3", "zookeeper"], (await after.GetChildrenAsync("/")).Names.Order());
        await world.StopAllAsync();
    });

    // The removed member may still serve its clients, and the successor would end their sessions.
    [Theory, InlineData(50), InlineData(1_000)]
    public Task A_number_is_free_only_50_ticks_after_its_member_was_removed(int tickMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true, Tick = TimeSpan.FromMilliseconds(tickMs) };
        await world.StartThreeAsync();
        await world.PassAsync(60 * tickMs);
        byte follower = (byte)((world.Leader % 3) + 1);
        await world.StopAsync(follower, isLost: true);
        RunningReplica successor = world.Start(follower, 1, 2, 3);

        await world.RemoveAsync(follower, over: world.Leader);
        await world.PassAsync(45 * tickMs);
        Assert.Null(successor.Members);
        await world.PassAsync(30 * tickMs);

        AssertVotes(world, follower);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_voter_and_an_observer_with_new_numbers_join_at_the_same_time() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();

        world.Start(4, 1, 2, 3, 4);
        world.Start(5, [.. MemberWorld.Peers(1, 2, 3), new RaftPeer(5, "host5:1") { IsObserver = true }]);
        await world.PassAsync(15_000);

        Assert.Equal([1, 2, 3, 4], world.VotersOf(5));
        Assert.NotNull(world.Replicas[5].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_successor_that_loses_its_directory_while_it_catches_up_is_replaced_too() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();
        await world.StopAsync(3, isLost: true);
        world.Network.Loses = static (to, message) => to == 3 && message is PeerMessage.Core;
        world.Start(3, 1, 2, 3);
        await world.PassAsync(15_000);
        Assert.True(world.Replicas[1].Members?.HasJoining);

        await world.StopAsync(3, isLost: true);
        world.Network.Loses = static (_, _) => false;
        world.Start(3, 1, 2, 3);
        await world.PassAsync(15_000);

        AssertVotes(world, 3);
        await world.StopAllAsync();
    });

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public Task A_member_that_answers_is_not_replaced(byte id) => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(5_000);
        long? before = world.Replicas[1].Members?.Version;

        ReplicaUnderTest namesake = Newcomer(simulation, id);
        RunningReplica second = namesake.Start(world.Network.Join(id), MemberWorld.Peers(1, 2, 3));
        await world.PassAsync(15_000);

        // A new leader has not heard it yet, and a restart is no loss.
        await world.Replicas[world.Leader].HandOverAsync();
        await world.PassAsync(15_000);
        world.CutOff(id);
        await world.PassAsync(3_000);
        world.Network.Heal();
        await world.PassAsync(15_000);

        Assert.All(world.Replicas.Values, replica => Assert.Equal(before, replica.Members?.Version));
        Assert.Contains("must be stopped", namesake.Log.Lines.Single(line => line.Id == EventIds.StillAsksToJoin).Text);
        await second.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task Of_two_empty_directories_with_one_number_the_first_stays() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation) { Network = { Latency = static _ => TimeSpan.FromMilliseconds(40) } };
        await world.StartThreeAsync();
        await world.StopAsync(3, isLost: true);

        RunningReplica[] both =
        [
            Newcomer(simulation, 3, life: 8).Start(world.Network.Join(3), MemberWorld.Peers(1, 2, 3)),
            Newcomer(simulation, 3).Start(world.Network.Join(3), MemberWorld.Peers(1, 2, 3)),
        ];
        await world.PassAsync(40_000);

        Assert.Single(both, replica => replica.Ensemble.Mode is not null);
        Assert.Single(EventsOf(world, 1).Concat(EventsOf(world, 2)), id => id == EventIds.MemberReplaced);
        foreach (RunningReplica replica in both)
            await replica.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_replica_that_finds_the_others_in_a_registry_replaces_its_predecessor() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            AutoJoin = true,
            Registry = static (_, _) => Task.FromResult<IReadOnlyList<RaftPeer>>(MemberWorld.Peers(1, 2, 3)),
        };
        for (byte id = 1; id <= 3; id++)
            world.Start(id, id);
        await world.PassAsync(10_000);

        await world.StopAsync(1, isLost: true);
        world.Start(1, 1);
        await world.PassAsync(20_000);

        AssertVotes(world, 1);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Members_with_fixed_peers_add_nobody() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FixedPeers = true };
        await world.StartThreeAsync();
        await world.StopAsync(3, isLost: true);

        (world.FixedPeers, world.AutoJoin) = (false, true);
        RunningReplica successor = world.Start(3, 1, 2, 3);
        await world.PassAsync(15_000);

        Assert.Null(successor.Members);
        Assert.Equal([1, 2, 3], world.VotersOf(1));
        Assert.Contains(EventIds.StillAsksToJoin, EventsOf(world, 3));
        await world.StopAllAsync();
    });

    /// <summary>The one that is left may lack answered writes.</summary>
    [Fact]
    public Task Two_lost_directories_of_three_are_not_replaced() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();
        await world.PassAsync(5_000);
        byte[] lost = [.. world.Replicas.Keys.Where(id => id != world.Leader)];
        foreach (byte id in lost)
            await world.StopAsync(id, isLost: true);

        foreach (byte id in lost)
            world.Start(id, 1, 2, 3);
        await world.PassAsync(15_000);

        Assert.All(world.Replicas.Values, replica => Assert.Null(replica.Ensemble.Mode));
        Assert.All(lost, id => Assert.Contains(EventIds.StillAsksToJoin, EventsOf(world, id)));
        await world.StopAllAsync();
    });

    /// <summary>Otherwise a restoration beside the old cluster would silently end with the old data.</summary>
    [Fact]
    public Task A_restored_directory_does_not_join() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte[] backup = await BackupWorld.SaveAsync(world.Replicas[1]);
        await world.StopAsync(3, isLost: true);

        ReplicaUnderTest restored = Newcomer(simulation, 3);
        await BackupWorld.RestoreAsync(restored.Disk, backup);
        RunningReplica third = restored.Start(world.Network.Connect(3), MemberWorld.Peers(1, 2, 3));
        await world.PassAsync(15_000);

        Assert.Null(third.Members);
        Assert.Contains(restored.Log.Lines, line => line.Id == EventIds.RestoredBesideCluster);
        await third.DisposeAsync();
        await world.StopAllAsync();
    });

    /// <summary>A replica that names only itself would found a second cluster.</summary>
    [Theory, InlineData(3, true), InlineData(1, false), InlineData(0, false)]
    public void It_needs_other_peers_that_are_not_fixed(int peers, bool areFixed)
    {
        var options = new RaftReplicaOptions
        {
            Directory = "d",
            Peers = MemberWorld.Peers(1, 2, 3)[..peers],
            FixedPeers = areFixed,
            AutoJoin = true,
        };

        Assert.Contains("AutoJoin", Assert.Throws<OptionsValidationException>(options.Validate).Message);
    }

    [Fact]
    public Task An_eighth_voter_says_why_it_waits_and_joins_when_there_is_room() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        for (byte id = 1; id <= 7; id++)
            world.Start(id, 1, 2, 3, 4, 5, 6, 7);
        await world.PassAsync(5_000);

        world.Start(8, 1, 2, 8);
        await world.PassAsync(15_000);
        Assert.Contains("at most 7", world.LogOf(8).Lines.Single(line => line.Id == EventIds.StillAsksToJoin).Text);
        Assert.Equal(7, world.Replicas[1].Members?.Members.Length);

        await world.RemoveAsync(7, over: 1);
        await world.PassAsync(15_000);
        Assert.Equal([1, 2, 3, 4, 5, 6, 8], world.VotersOf(8));
        await world.StopAllAsync();
    });

    private static ReplicaUnderTest Newcomer(Simulation simulation, byte id, int life = 9) =>
        new(simulation, id, life: life) { Configure = options => options.AutoJoin = true };

    private static void AssertVotes(MemberWorld world, byte id) => Assert.All(world.Replicas.Values, replica =>
    {
        Assert.True(replica.Members?.Has(id, world.Replicas[id].Identity.Incarnation));
        Assert.Equal([1, 2, 3], replica.Members?.Voters.ToArray());
    });

    private static int[] EventsOf(MemberWorld world, byte id) => [.. world.LogOf(id).Lines.Select(line => line.Id)];
}
