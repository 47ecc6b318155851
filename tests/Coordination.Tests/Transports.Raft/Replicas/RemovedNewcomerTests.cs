using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class RemovedNewcomerTests
{
    [Fact]
    public Task A_member_that_was_removed_before_it_had_its_own_entry_says_what_to_do() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Network.Changes = (to, message) =>
            to == 4 && message is PeerMessage.Core { Message: AppendRequest { Entries.IsEmpty: false } append }
                ? new PeerMessage.Core(append with { Entries = append.Entries[..(append.Previous.Index == 0 ? 1 : 0)] })
                : message;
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
}
