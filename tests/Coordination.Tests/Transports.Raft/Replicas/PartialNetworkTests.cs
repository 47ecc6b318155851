using Coordination.Testing;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Only some links between the members work.</summary>
public sealed class PartialNetworkTests
{
    /// <summary>So a link that does not work is found, and logged, before an election needs it.</summary>
    [Fact]
    public Task Followers_use_the_links_between_them_once_a_second() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte follower = (byte)(world.Leader % 3 + 1);
        world.Network.Cut(world.Leader, follower);
        int pings = 0;
        world.Network.Loses = (to, message) =>
        {
            pings += to == follower && message is PeerMessage.Ping ? 1 : 0;
            return false;
        };

        await world.PassAsync(10_000);

        Assert.InRange(pings, 9, 11);
        await world.StopAllAsync();
    });

    /// <summary>The other two have higher numbers, and ask for pre-votes for ever.</summary>
    [Fact]
    public Task The_only_member_that_reaches_a_majority_is_elected() => Simulation.SweepAsync(3, async simulation =>
    {
        byte[] all = [1, 2, 3, 4, 5];
        var world = new MemberWorld(simulation);
        foreach (byte id in all)
            world.Start(id, all);
        await world.PassAsync(5_000);
        CutAllBut();
        await world.PassAsync(5_000);

        CutAllBut((1, 4), (4, 1), (1, 5), (5, 1));
        await world.PassAsync(5_000);

        Assert.Equal("leader", world.Replicas[1].Ensemble.Mode);
        await world.StopAllAsync();

        void CutAllBut(params (byte From, byte To)[] open)
        {
            world.Network.Heal();
            foreach ((byte from, byte to) in all.SelectMany(from => all.Select(to => (from, to))).Except(open))
                world.Network.Cut(from, to);
        }
    });
}
