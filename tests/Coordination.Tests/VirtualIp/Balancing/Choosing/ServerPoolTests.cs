using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;

namespace Coordination.Tests.VirtualIp.Balancing.Choosing;

public sealed class ServerPoolTests
{
    private static readonly RealServer A = new("a", 80);
    private static readonly RealServer B = new("b", 80);
    private static readonly RealServer Sorry = new("sorry", 80);

    [Fact]
    public void A_server_gets_clients_while_its_check_succeeds()
    {
        var pool = new ServerPool(new TcpBalancerOptions());
        (IReadOnlyList<Backend> come, _) = pool.Set([A, B]);
        Assert.Null(Take(pool));

        Assert.True(pool.Note(come[0], isUp: true, reason: null));
        Assert.False(pool.Note(come[0], isUp: true, reason: null));
        Assert.Equal(["a:80", "a:80"], Take(pool, 2));

        Assert.True(pool.Note(come[0], isUp: false, "refused"));
        Assert.Null(Take(pool));
        RealServerStatus status = pool.View.Servers[0];
        Assert.False(status.IsUp);
        Assert.Equal("refused", status.Reason);
        Assert.Equal(2, status.ConnectionCount);
    }

    [Fact]
    public void A_server_with_the_weight_0_drains()
    {
        ServerPool pool = Ready(new TcpBalancerOptions(), A, B);

        (IReadOnlyList<Backend> come, IReadOnlyList<Backend> gone) = pool.Set([A with { Weight = 0 }, B]);

        Assert.Empty(come);
        Assert.Empty(gone);
        Assert.Equal(["b:80", "b:80"], Take(pool, 2));
    }

    [Fact]
    public void A_reserve_serves_only_if_no_other_server_can()
    {
        var pool = new ServerPool(new TcpBalancerOptions());
        IReadOnlyList<Backend> come = pool.Set([A, B with { IsReserve = true }]).Come;
        foreach (Backend backend in come)
            pool.Note(backend, isUp: true, reason: null);
        Assert.Equal(["a:80", "a:80"], Take(pool, 2));

        pool.Note(come[0], isUp: false, reason: null);

        Assert.Equal("b:80", Take(pool));
    }

    [Fact]
    public void Without_the_quorum_the_sorry_server_gets_all_clients()
    {
        var options = new TcpBalancerOptions { Quorum = 2, SorryServer = Sorry };
        var pool = new ServerPool(options);
        IReadOnlyList<Backend> come = pool.Set([A, B]).Come;
        pool.Note(come[0], isUp: true, reason: null);
        Assert.False(pool.View.HasQuorum);
        Assert.Equal("sorry:80", Take(pool));

        pool.Note(come[1], isUp: true, reason: null);

        Assert.True(pool.View.HasQuorum);
        Assert.Equal(["a:80", "b:80"], Take(pool, 2));
    }

    [Fact]
    public void Without_a_sorry_server_the_rest_goes_on_without_the_quorum() =>
        Assert.Equal("a:80", Take(Ready(new TcpBalancerOptions { Quorum = 2 }, A)));

    [Fact]
    public void The_sorry_server_gets_the_clients_that_no_other_server_can_take()
    {
        ServerPool pool = Ready(new TcpBalancerOptions { SorryServer = Sorry }, A with { MaxConnections = 1 });

        Assert.Equal(["a:80", "sorry:80"], Take(pool, 2));
    }

    [Fact]
    public void The_connections_of_a_server_that_comes_back_still_count()
    {
        ServerPool pool = Ready(new TcpBalancerOptions(), A);
        Backend? first = pool.Take(client: 0, tried: null);
        Assert.NotNull(first);
        Assert.Equal([first], pool.Set([]).Gone);
        Assert.Null(Take(pool));

        Assert.Equal([first], pool.Set([A]).Come);
        Assert.Null(Take(pool)); // It is checked again first.
        Assert.Equal(1, pool.View.Servers[0].ConnectionCount);

        pool.Set([]);
        pool.Release(first);
        Assert.NotSame(first, Assert.Single(pool.Set([A]).Come));
    }

    [Fact]
    public void A_late_result_of_a_server_that_is_gone_does_not_count()
    {
        var pool = new ServerPool(new TcpBalancerOptions());
        Backend gone = Assert.Single(pool.Set([A]).Come);
        pool.Set([]);

        Assert.False(pool.Note(gone, isUp: true, reason: null));
    }

    [Fact]
    public void Without_checks_a_server_gets_clients_at_once()
    {
        var pool = new ServerPool(new TcpBalancerOptions { Check = null });

        pool.Set([A]);

        Assert.True(pool.View.HasQuorum);
        Assert.Equal("a:80", Take(pool));
    }

    [Theory, InlineData(2, "a b sorry"), InlineData(3, "a b c sorry"), InlineData(4, "a b c sorry")]
    public void The_sorry_server_follows_at_most_three_servers_that_refuse(int count, string attempts) =>
        Assert.Equal(
            attempts, RefuseAll(Ready(new TcpBalancerOptions { SorryServer = Sorry }, Named("abcd"[..count]))));

    [Theory]
    [InlineData("a", "w", "a w sorry")]
    [InlineData("abcd", "wxyz", "a b c w x y sorry")]
    [InlineData("", "wxyz", "w x y sorry")]
    public void The_reserves_follow_the_servers_that_refuse(string primaries, string reserves, string attempts)
    {
        var options = new TcpBalancerOptions { SorryServer = Sorry };
        ServerPool pool = Ready(options, [.. Named(primaries), .. Named(reserves, isReserve: true)]);

        Assert.Equal(attempts, RefuseAll(pool));
    }

    [Fact]
    public void A_reserve_does_not_stand_in_for_a_full_server()
    {
        ServerPool pool = Ready(new TcpBalancerOptions(), A with { MaxConnections = 1 }, B with { IsReserve = true });

        Assert.Equal("a:80", Take(pool));
        Assert.Null(Take(pool));
    }

    [Fact]
    public void A_server_that_is_no_reserve_any_more_gets_its_turns()
    {
        ServerPool pool = Ready(new TcpBalancerOptions { Check = null }, B with { IsReserve = true });
        Take(pool, 100);

        pool.Set([A, B]);

        Assert.Contains("b:80", Take(pool, 3));
    }

    private static ServerPool Ready(TcpBalancerOptions options, params RealServer[] servers)
    {
        var pool = new ServerPool(options);
        foreach (Backend backend in pool.Set(servers).Come)
            pool.Note(backend, isUp: true, reason: null);
        return pool;
    }

    private static RealServer[] Named(string letters, bool isReserve = false) =>
        [.. letters.Select(letter => new RealServer($"{letter}", 80) { IsReserve = isReserve })];

    private static string RefuseAll(ServerPool pool)
    {
        List<Backend> tried = [];
        while (pool.Take(client: 0, tried) is { } next)
            tried.Add(next);
        return string.Join(' ', tried.Select(static one => one.Server.Host));
    }

    private static string? Take(ServerPool pool) => pool.Take(client: 0, tried: null)?.Key;

    private static string?[] Take(ServerPool pool, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Take(pool))];
}
