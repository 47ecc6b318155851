using System.Net;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using FsCheck.Xunit;

namespace Coordination.Tests.VirtualIp.Balancing.Choosing;

public sealed class HashChoiceTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void All_connections_of_a_client_go_to_one_server(bool isConsistent)
    {
        HashChoice choice = Of(isConsistent, Backends.Of(1, 2, 3));

        foreach (ulong client in Clients(100))
            Assert.Same(choice.Choose(client, tried: null), choice.Choose(client, tried: null));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Clients_are_spread_in_proportion_to_the_weights(bool isConsistent)
    {
        const int clients = 6_000;
        Backend[] servers = Backends.Of(1, 2, 3);
        HashChoice choice = Of(isConsistent, servers);

        int[] counts = new int[servers.Length];
        foreach (ulong client in Clients(clients))
            counts[Array.IndexOf(servers, choice.Choose(client, tried: null))]++;

        Assert.InRange(counts[0], 800, 1_200);
        Assert.InRange(counts[1], 1_700, 2_300);
        Assert.InRange(counts[2], 2_700, 3_300);
    }

    [Property]
    public bool A_client_whose_server_is_full_always_gets_the_same_other_one(ulong client, bool isConsistent)
    {
        HashChoice choice = Of(isConsistent, Backends.Of(1, 1, 1, 1));
        Backend? first = choice.Choose(client, tried: null);
        if (first is null)
            return false;
        first.ConnectionCount = first.Server.MaxConnections;

        Backend? second = choice.Choose(client, tried: null);

        return second is not null && second != first && choice.Choose(client, tried: null) == second;
    }

    [Fact]
    public void Without_an_open_server_none_is_chosen()
    {
        Backend[] servers = Backends.Of(1, 1);

        Assert.Null(Of(isConsistent: true, []).Choose(client: 7, tried: null));
        Assert.Null(Of(isConsistent: true, servers).Choose(client: 7, [.. servers]));
    }

    [Fact]
    public void A_client_has_one_hash_on_sockets_of_both_kinds() =>
        Assert.Equal(
            ClientHash.Of(IPAddress.Parse("10.0.0.7")), ClientHash.Of(IPAddress.Parse("::ffff:10.0.0.7")));

    [Fact]
    public void Changes_without_a_client_between_them_build_the_map_once()
    {
        var map = new CountingMap();
        var choice = new HashChoice(map);
        Backend[] servers = Backends.Of(1, 1, 1);

        for (int count = 1; count <= servers.Length; count++)
            choice.Set(servers[..count]);

        Assert.Same(servers[^1], choice.Choose(client: 7, tried: null));
        Assert.Equal(1, map.BuildCount);
    }

    [Fact]
    public void The_map_is_built_again_only_for_other_servers_or_weights()
    {
        var map = new CountingMap();
        var choice = new HashChoice(map);
        Backend[] servers = Backends.Of(1, 1);
        Assert.Equal(1, BuildsAfter(servers));

        servers[0].Update(servers[0].Server with { MaxConnections = 5 });
        Assert.Equal(1, BuildsAfter([.. servers]));
        servers[0].Update(servers[0].Server with { Weight = 2 });
        Assert.Equal(2, BuildsAfter([.. servers]));
        Assert.Equal(3, BuildsAfter(Backends.Of(2, 1))); // The same addresses, but with other counts of connections.

        int BuildsAfter(Backend[] next)
        {
            choice.Set(next);
            choice.Choose(client: 7, tried: null);
            return map.BuildCount;
        }
    }

    private static HashChoice Of(bool isConsistent, Backend[] servers)
    {
        var choice = new HashChoice(isConsistent ? new MaglevTable() : new WeightRanges());
        choice.Set(servers);
        return choice;
    }

    private static IEnumerable<ulong> Clients(int count) =>
        Enumerable.Range(0, count).Select(i => ClientHash.Of(new IPAddress([10, 1, (byte)(i >> 8), (byte)i])));

    /// <summary>Gives every hash to the last server.</summary>
    private sealed class CountingMap : IServerMap
    {
        private Backend[] _servers = [];

        public int BuildCount { get; private set; }

        public void Set(Backend[] servers) => (_servers, BuildCount) = (servers, BuildCount + 1);

        public Backend Find(ulong hash) => _servers[^1];
    }
}
