using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>New members that do not have the entry yet which has added them.</summary>
public sealed class RemovedNewcomerTests
{
    [Fact]
    public Task A_member_that_was_removed_before_it_had_its_own_entry_says_what_to_do() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        LimitToFirstEntry(world, 4);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner, over: 1);
        await world.PassAsync(1_000);
        await world.StopAsync(4);
        await world.RemoveAsync(4, over: 1);

        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(11_000);

        Assert.Contains(world.LogOf(4).Lines, line => line.Text.Contains("is no member by", StringComparison.Ordinal));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_that_was_removed_before_its_first_entry_does_not_add_itself_again() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();
        world.Network.Loses = static (to, message) => to == 4 && message is PeerMessage.Core;
        world.Start(4, 1, 2, 3, 4);
        while (!world.Replicas[4].Identity.HasJoined)
            await world.PassAsync(100);
        await world.StopAsync(4);
        await world.RemoveAsync(4, over: 1);

        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(11_000);

        Assert.Equal(3, world.Replicas[1].Members?.Members.Length);
        Assert.Contains(world.LogOf(4).Lines, line => line.Id == EventIds.NoMember);
        await world.StopAllAsync();
    });

    /// <summary>Its log ends with its earlier removal, so it cannot know that it is a member again.</summary>
    [Fact]
    public Task A_member_that_takes_itself_for_removed_returns_if_it_is_replaced() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Snapshots = new SnapshotPolicy() };
        await world.StartThreeAsync();
        world.Network.Loses = static (to, message) => to == 4 && message is PeerMessage.Core;
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner, over: 1);
        await world.PassAsync(1_000);
        await world.StopAsync(4);
        await world.RemoveAsync(4, over: 1);
        LimitToPresentLog(world, 4);
        world.Network.Loses = static (_, _) => false;
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, MemberRoles.Learner, over: 1);
        await world.PassAsync(1_000);
        await world.StopAsync(4);
        world.Network.Changes = static (_, message) => message;
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(1_000);
        Assert.Equal(StorageFault.Removed, (world.Replicas[4].Ensemble.Failure as StorageException)?.Fault);

        await world.StopAsync(4, isLost: true);
        await world.RemoveAsync(4, over: 1);
        world.Start(4, 1, 2, 3, 4);
        await world.AddAsync(4, over: 1);

        Assert.Equal([1, 2, 3, 4], world.VotersOf(1));
        await world.StopAllAsync();
    });

    /// <summary>Its log names its predecessor as a voter. The leader finds its new address only if it dials.</summary>
    [Fact]
    public Task A_successor_that_moves_before_it_has_its_own_entry_is_found_again() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.RemoveAsync(3, over: 1);
        await world.StopAsync(3, isLost: true);
        LimitToFirstEntry(world, 3);
        world.Start(3, 1, 2, 3);
        await world.AddAsync(3, MemberRoles.Learner, over: 1);
        await world.PassAsync(1_000);
        await world.StopAsync(3);
        bool hasDialled = false;
        world.Network.Changes = static (_, message) => message;
        world.Network.Loses = (to, _) => to == 3 && !hasDialled;
        world.Network.Sent = (from, _, _) => hasDialled |= from == 3;

        world.Start(3, 1, 2, 3);
        await world.PassAsync(5_000);

        Assert.Equal("follower", world.Replicas[3].Ensemble.Mode);
        await world.StopAllAsync();
    });

    private static void LimitToPresentLog(MemberWorld world, byte id)
    {
        long version = world.Replicas[1].Members!.Version; // Not null: the cluster is founded.
        world.Network.Changes = (to, message) => to == id && message is PeerMessage.Core { Message: AppendRequest all }
            ? new PeerMessage.Core(all with { Entries = all.Entries.ToArray().TakeWhile(IsPresent).ToArray() })
            : message;

        bool IsPresent(Entry entry) => entry.Kind != EntryKind.Members
            || (MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members) && members.Version <= version);
    }

    private static void LimitToFirstEntry(MemberWorld world, byte id) => world.Network.Changes = (to, message) =>
        to == id && message is PeerMessage.Core { Message: AppendRequest { Entries.IsEmpty: false } append }
            ? new PeerMessage.Core(append with { Entries = append.Entries[..(append.Previous.Index == 0 ? 1 : 0)] })
            : message;
}
