using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using FsCheck.Xunit;

namespace Coordination.Tests.VirtualIp.Balancing.Choosing;

public sealed class TurnChoiceTests
{
    [Fact]
    public void Each_server_has_its_turn_whatever_its_weight()
    {
        Backend[] servers = Backends.Of(1, 5, 1);

        Assert.Equal([0, 1, 2, 0, 1, 2, 0], Choose(TurnChoice.Equal(), servers, 7));
    }

    [Property]
    public bool The_turns_are_in_proportion_to_the_weights(byte[] weights, ushort turns)
    {
        int[] positive = [1, .. weights.Take(20).Select(static weight => weight + 1)];
        int[] counts = new int[positive.Length];
        foreach (int server in Choose(TurnChoice.Weighted(), Backends.Of(positive), turns))
            counts[server]++;

        // Nobody is more than one turn ahead of anybody else.
        double[] shares = [.. counts.Select((count, index) => (double)count / positive[index])];
        return shares.Max() - shares.Min() <= (1.0 / positive.Min()) + 1e-6;
    }

    [Fact]
    public void The_server_with_the_fewest_connections_for_its_weight_is_chosen()
    {
        Backend[] servers = Backends.Of(1, 2, 1);
        (servers[0].ConnectionCount, servers[1].ConnectionCount, servers[2].ConnectionCount) = (3, 5, 1);

        Assert.Equal([2], Choose(TurnChoice.LeastLoad(), servers, 1));

        servers[2].ConnectionCount = 3;
        Assert.Equal([1], Choose(TurnChoice.LeastLoad(), servers, 1));
    }

    [Fact]
    public void Servers_with_equal_load_take_turns() =>
        Assert.Equal([0, 1, 2, 0], Choose(TurnChoice.LeastLoad(), Backends.Of(1, 1, 1), 4));

    [Fact]
    public void A_server_that_was_full_does_not_catch_up()
    {
        Backend[] servers = Backends.Of(1, 1);
        servers[1].Update(servers[1].Server with { MaxConnections = 1 });
        servers[1].ConnectionCount = 1;
        TurnChoice choice = TurnChoice.Equal();
        Assert.Equal([0, 0, 0, 0], Choose(choice, servers, 4));

        servers[1].ConnectionCount = 0;

        Assert.Equal([1, 0, 1, 0], Choose(choice, servers, 4));
    }

    [Fact]
    public void A_server_that_was_tried_is_not_chosen_again()
    {
        Backend[] servers = Backends.Of(1, 1);
        TurnChoice choice = TurnChoice.Equal();
        choice.Set(servers);

        Assert.Same(servers[1], choice.Choose(client: 0, [servers[0]]));
        Assert.Null(choice.Choose(client: 0, [.. servers]));
    }

    private static int[] Choose(TurnChoice choice, Backend[] servers, int count)
    {
        choice.Set(servers);
        int[] chosen = new int[count];
        for (int i = 0; i < count; i++)
            chosen[i] = Array.IndexOf(servers, choice.Choose(client: 0, tried: null));
        return chosen;
    }
}
