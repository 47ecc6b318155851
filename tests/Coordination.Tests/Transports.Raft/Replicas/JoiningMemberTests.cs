using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica joins or moves, and something is wrong with it.</summary>
public sealed class JoiningMemberTests
{
    [Theory, InlineData(true), InlineData(false)]
    public Task An_observer_that_is_gone_votes_only_after_its_return(bool isCutOff) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        await world.PassAsync(1_000);
        world.Start(2, 1, 2);
        await world.AddAsync(2, MemberRoles.Learner, over: 1);
        await world.PassAsync(1_000);
        if (isCutOff)
            world.Network.Cut(2, 1);
        else
            await world.StopAsync(2);
        await world.PassAsync(2_000);

        Task adding = world.AddAsync(2, over: 1);
        await world.PassAsync(5_000);
        Assert.Equal("leader", world.Replicas[1].Ensemble.Mode);
        Assert.False(adding.IsCompleted);

        world.Network.Heal();
        if (!isCutOff)
            world.Start(2, 1, 2);
        await adding;
        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_replica_that_nobody_adds_and_a_call_that_waits_say_so() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(3_000);
        Assert.Single(world.LogOf(4).Lines, line => line.Id == EventIds.NoMember);
        await world.StopAsync(4);

        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(70_000);

        Assert.StartsWith(
            "The change of member 4 has taken",
            Assert.Single(world.LogOf(1).Lines, line => line.Id == EventIds.ChangeWaits).Text);
        world.Start(4, 1, 2, 3, 4);
        await adding;
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(true, true, true), InlineData(true, false, true), InlineData(false, true, true)]
    [InlineData(false, false, true), InlineData(true, true, false)]
    public Task A_call_says_that_it_waits_after_a_removal_or_an_election(bool removes, bool callsLeader, bool runs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(200) };
        await world.StartThreeAsync();
        byte called = callsLeader ? world.Leader : (byte)(world.Leader % 3 + 1);
        if (removes)
        {
            await world.PassAsync(15_000);
            await world.RemoveAsync((byte)((world.Leader + 1) % 3 + 1), over: called);
        }

        if (runs)
            world.Start(4, 1, 2, 3, 4);
        Task adding = world.AddAsync(4, over: called);
        await world.PassAsync(6_000);

        Assert.Contains(runs ? "adds nobody for 50 ticks" : "must run and be reachable", WarningOf(world, called));
        if (!runs)
            world.Start(4, 1, 2, 3, 4);
        await adding;
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_call_says_that_its_member_has_not_caught_up() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Network.Cut(world.Leader, 4);
        world.Start(4, 1, 2, 3, 4);

        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(6_000);

        Assert.Contains("votes when it has caught up", WarningOf(world, 1));
        world.Network.Heal();
        await adding;
        await world.StopAllAsync();
    });

    /// <summary>Its request to join is still fresh when its number may be given again.</summary>
    [Fact]
    public Task A_member_that_was_removed_at_once_is_not_added_in_place_of_its_successor() =>
        Simulation.SweepAsync(5, async simulation =>
    {
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(10) };
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, over: 1);
        await world.StopAsync(4, isLost: true);
        await world.RemoveAsync(4, over: 1);

        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(5_000);
        world.Start(4, 1, 2, 3, 4);
        await adding;

        Assert.Equal([1, 2, 3, 4], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(false, false), InlineData(false, true), InlineData(true, false), InlineData(true, true)]
    public Task A_directory_that_was_lost_just_before_the_call_is_not_added(bool isObserver, bool callsLeader) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(5_000);
        await world.StopAsync(4, isLost: true);

        byte called = callsLeader ? world.Leader : (byte)(world.Leader % 3 + 1);
        Task adding = world.AddAsync(4, isObserver ? MemberRoles.Learner : MemberRoles.Joining, called);
        await world.PassAsync(1_000);
        world.Start(4, 1, 2, 3, 4);
        await adding;
        await world.PassAsync(2_000);

        Assert.Equal("follower", world.Replicas[4].Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_call_fails_if_the_new_member_loses_its_directory_while_it_catches_up() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Network.Cut(world.Leader, 4);
        world.Start(4, 1, 2, 3, 4);
        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(5_000);
        Assert.True(world.Replicas[1].Members?.HasJoining);

        await world.StopAsync(4, isLost: true);
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(5_000);

        Assert.Contains("remove the member first", adding.Exception?.InnerException?.Message, StringComparison.Ordinal);
        await world.StopAllAsync();
    });

    /// <summary>The leader cannot reach it before it has the new address.</summary>
    [Fact]
    public Task A_moved_member_that_has_missed_a_change_announces_its_address() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte leader = world.Leader;
        byte moved = (byte)(leader % 3 + 1);
        await world.StopAsync(moved);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner, over: leader);

        world.Network.Loses = (to, _) => to == moved;
        world.Start(moved, [.. MemberWorld.Peers(1, 2, 3).Select(peer => peer.Id == moved ? new(moved, "a:1") : peer)]);
        await world.PassAsync(3_000);

        Member known = world.Replicas[leader].Members!.Members[moved - 1]; // Not null: the cluster is founded.
        Assert.Equal(("a:1", MemberRoles.Voter), (known.Address, known.Roles));
        await world.StopAllAsync();
    });

    /// <summary>Its options lack the leader, or no member that its log names runs.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public Task A_moved_member_is_found_by_a_voter_that_it_does_not_know(bool areOthersGone) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, over: 1);
        await world.RemoveAsync(1, over: 2);
        await world.StopAsync(1);
        while (world.Replicas[4].Ensemble.Mode != "leader")
        {
            await world.Replicas[2].HandOverAsync();
            await world.PassAsync(100);
        }

        if (areOthersGone)
            await world.StopAsync(2);
        bool hasDialled = false;
        world.Network.Sent = (from, to, _) => hasDialled |= (from, to) == (3, 4);
        world.Network.Loses = (to, _) => to == 3 && !hasDialled;
        world.Start(3, [new RaftPeer(3, "a:1"), .. areOthersGone ? MemberWorld.Peers(4) : MemberWorld.Peers(1, 2)]);
        await world.PassAsync(5_000);

        Assert.Equal("a:1", world.Replicas[4].Members?.Members.ToArray().Single(member => member.Id == 3).Address);
        await world.StopAllAsync();
    });

    /// <summary>A follower may pass on the announcement of an earlier start too late.</summary>
    [Fact]
    public Task A_member_corrects_an_address_that_it_does_not_know_of() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        RunningReplica leader = world.Replicas[world.Leader];
        byte lost = (byte)(world.Leader % 3 + 1);
        await world.StopAsync(lost);
        await leader.ChangeAsync(new Member(lost, default, MemberRoles.Joining, "old:1"), CancellationToken.None);
        world.Network.Loses = (to, _) => to == lost;

        world.Start(lost, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.Equal($"host{lost}:1", leader.Members?.Members[lost - 1].Address);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_new_member_that_spells_its_address_differently_keeps_its_spelling() =>
        Simulation.SweepAsync(10, async simulation =>
    {
        var world = new MemberWorld(simulation) { Network = { Latency = static _ => TimeSpan.FromMilliseconds(10) } };
        await world.StartThreeAsync();
        await world.PassAsync(simulation.Random.Next(50)); // So the replicas do not tick together.
        world.Start(4, [.. MemberWorld.Peers(1, 2, 3), new RaftPeer(4, "host4.example:1")]);

        Task adding = world.AddAsync(4, over: 1);
        await world.PassAsync(10_000);

        Assert.True(adding.IsCompletedSuccessfully);
        Membership members = world.Replicas[1].Members!; // Not null: the cluster is founded.
        Assert.Equal(("host4.example:1", MemberRoles.Voter), (members.Members[3].Address, members.Members[3].Roles));
        Assert.InRange(members.Version, 1, 6); // Founded, raised in level, added, joint, left, and moved.

        await world.AddAsync(4, over: 1);
        await world.PassAsync(5_000);
        Assert.Equal(members.Version + 2, world.Replicas[1].Members?.Version); // Moved, and moved back.
        await world.StopAllAsync();
    });

    private static string WarningOf(MemberWorld world, byte id) =>
        Assert.Single(world.LogOf(id).Lines, line => line.Id == EventIds.ChangeWaits).Text;
}
