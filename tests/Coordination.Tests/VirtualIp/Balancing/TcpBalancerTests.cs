using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Tracking;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.VirtualIp.Balancing;

/// <summary>Clients and servers that come and go.</summary>
public sealed class TcpBalancerTests : IDisposable
{
    private readonly HeldServer _a = new();
    private readonly HeldServer _b = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _a.Dispose();
        _b.Dispose();
    }

    [Fact]
    public async Task Clients_go_to_the_servers_in_turn()
    {
        await using TcpBalancer balancer = await StartAsync(new TcpBalancerOptions { Check = null });

        using Socket first = await balancer.ConnectAsync();
        using Socket second = await balancer.ConnectAsync();
        using Socket servedByA = await _a.AcceptAsync();
        using Socket servedByB = await _b.AcceptAsync();

        Assert.Equal([1, 1], balancer.View.Servers.Select(static server => server.ConnectionCount));
        Assert.Equal(2, balancer.ConnectionCount);
    }

    [Fact]
    public async Task A_client_whose_server_has_vanished_gets_another_one()
    {
        var options = new TcpBalancerOptions { Check = null, Servers = { Refusing() } };
        await using TcpBalancer balancer = await StartAsync(options, _b);

        using Socket first = await balancer.ConnectAsync();
        using Socket firstServed = await _b.AcceptAsync();
        using Socket second = await balancer.ConnectAsync();
        using Socket secondServed = await _b.AcceptAsync();

        Assert.Equal(2, balancer.ConnectionCount);
    }

    [Fact]
    public async Task A_client_is_reset_if_no_server_takes_it()
    {
        var options = new TcpBalancerOptions { Check = null, Servers = { Refusing(), Refusing() } };
        await using TcpBalancer balancer = await StartAsync(options, []);

        await balancer.IsResetAsync();

        await balancer.DisposeAsync();
        Assert.Equal(1, balancer.Accepted);
        Assert.Equal(1, balancer.Refused);
    }

    [Fact]
    public async Task By_default_a_server_is_up_if_its_port_takes_connections()
    {
        RealServer refusing = Refusing();
        var clock = new FakeTimeProvider(); // No check is late.

        var options = new TcpBalancerOptions { TimeProvider = clock, Servers = { refusing } };
        await using TcpBalancer balancer = await StartAsync(options, _b);

        RealServerStatus down = balancer.View.Servers.Single(server => server.Server == refusing);
        Assert.False(down.IsUp);
        Assert.NotNull(down.Reason);
        Assert.True(balancer.View.Servers.Single(server => server.Server == _b.Address).IsUp);
    }

    [Fact]
    public async Task The_connections_of_a_server_are_reset_when_its_check_fails_if_the_options_say_so()
    {
        bool isUp = true;
        var options = new TcpBalancerOptions { Check = CheckOf, ResetsOnFailure = true };
        await using TcpBalancer balancer = await StartAsync(options, _a);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _a.AcceptAsync();

        Volatile.Write(ref isUp, false);

        await Assert.ThrowsAsync<SocketException>(() => client.ReadToEndAsync());
        await foreach (BalancerView view in balancer.WatchAsync(Token))
        {
            if (view is { HasQuorum: false, Servers: [{ IsUp: false }] })
                break;
        }

        TrackedCheck CheckOf(RealServer server) =>
            new DelegateCheck($"{server}", _ => ValueTask.FromResult(Volatile.Read(ref isUp)))
            {
                Interval = TimeSpan.FromMilliseconds(1),
                Timeout = TimeSpan.FromHours(1),
            };
    }

    [Fact]
    public async Task A_check_that_cannot_be_made_leaves_its_server_out()
    {
        var options = new TcpBalancerOptions { Check = static _ => throw new InvalidOperationException("No check.") };

        await using TcpBalancer balancer = await StartAsync(options);

        Assert.All(balancer.View.Servers, static server => Assert.Equal("No check.", server.Reason));
    }

    [Fact]
    public async Task Without_servers_the_sorry_server_serves()
    {
        var options = new TcpBalancerOptions { Check = null, SorryServer = _b.Address };
        await using TcpBalancer balancer = await StartAsync(options, []);

        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _b.AcceptAsync();

        Assert.False(balancer.View.HasQuorum);
    }

    [Fact]
    public async Task A_connection_outlives_the_removal_of_its_server()
    {
        await using TcpBalancer balancer = await StartAsync(new TcpBalancerOptions { Check = null }, _a);
        using Socket old = await balancer.ConnectAsync();
        using Socket oldServed = await _a.AcceptAsync();

        balancer.SetServers([_b.Address]);

        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _b.AcceptAsync();
        await old.WriteAsync("x");
        Assert.Equal("x", await oldServed.ReadAsync(1));
    }

    [Fact]
    public async Task At_the_limit_the_next_client_waits_until_a_connection_ends()
    {
        var options = new TcpBalancerOptions { Check = null, MaxConnections = 1 };
        await using TcpBalancer balancer = await StartAsync(options, _a);
        using Socket first = await balancer.ConnectAsync();
        using Socket firstServed = await _a.AcceptAsync();
        using Socket second = await balancer.ConnectAsync();
        await second.WriteAsync("2");

        Task<Socket> accepting = _a.AcceptAsync();
        await first.WriteAsync("1");
        Assert.Equal("1", await firstServed.ReadAsync(1));
        Assert.Equal(1, balancer.ConnectionCount);
        Assert.False(accepting.IsCompleted);

        first.Dispose();
        firstServed.Dispose();
        using Socket secondServed = await accepting;
        Assert.Equal("2", await secondServed.ReadAsync(1));
    }

    [Fact]
    public async Task A_draining_balancer_refuses_clients_and_lets_the_others_end()
    {
        var own = new IPEndPoint(IPAddress.Loopback, FreePorts.Draw(1)[0]);
        await using TcpBalancer balancer = await StartAsync(new() { Check = null, EndPoint = own }, _a);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _a.AcceptAsync();

        Task draining = balancer.DrainAsync(Token).AsTask();
        await client.WriteAsync("x");
        Assert.Equal("x", await served.ReadAsync(1));
        Assert.False(draining.IsCompleted);
        client.Dispose();
        served.Dispose();
        await draining;

        // A process that another test is starting has a copy of the listener for a moment.
        var refused = await Assert.ThrowsAsync<SocketException>(async () =>
        {
            while (true)
                (await balancer.ConnectAsync()).Dispose();
        });
        Assert.True(refused.SocketErrorCode is SocketError.ConnectionRefused or SocketError.ConnectionReset);
    }

    [Fact]
    public async Task The_end_of_a_balancer_resets_its_connections()
    {
        TcpBalancer balancer = await StartAsync(new TcpBalancerOptions { Check = null }, _a);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _a.AcceptAsync();

        await balancer.DisposeAsync();
        await balancer.DisposeAsync();

        await Assert.ThrowsAsync<SocketException>(() => client.ReadToEndAsync());
        await Assert.ThrowsAsync<SocketException>(() => served.ReadToEndAsync());
        Assert.Equal(0, balancer.ConnectionCount);
        Assert.Throws<ObjectDisposedException>(() => balancer.SetServers([_b.Address]));
    }

    [Fact]
    public async Task Options_out_of_range_are_named()
    {
        var options = new TcpBalancerOptions
        {
            Quorum = 0,
            MaxConnections = 0,
            BufferBytes = 1,
            ConnectTimeout = TimeSpan.Zero,
            IdleTimeout = TimeSpan.Zero,
            Strategy = (BalancingStrategy)99,
            Servers = { new RealServer("a", 0), new RealServer("b", 80) },
            SorryServer = new RealServer("c", 80) { Weight = -1 },
        };

        var refused = await Assert.ThrowsAsync<OptionsValidationException>(
            () => TcpBalancer.StartAsync(options, cancellationToken: Token).AsTask());

        string[] names =
        [
            "Quorum", "MaxConnections", "BufferBytes", "ConnectTimeout", "IdleTimeout", "Strategy", "Servers", "Sorry",
        ];
        Assert.All(names, name => Assert.Contains(
            refused.Failures, failure => failure.StartsWith(name, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Servers_that_make_no_sense_are_refused()
    {
        await using TcpBalancer balancer = await StartAsync(new TcpBalancerOptions { Check = null }, _a);

        Assert.Throws<ArgumentException>(() => balancer.SetServers([_a.Address, _a.Address with { Weight = 2 }]));

        Assert.Equal(_a.Address, Assert.Single(balancer.View.Servers).Server);
    }

    [Fact]
    public async Task The_sorry_server_gets_a_client_that_three_servers_have_refused()
    {
        var options = new TcpBalancerOptions
        {
            Check = null,
            Servers = { Refusing(), Refusing(), Refusing() },
            SorryServer = _b.Address,
        };
        await using TcpBalancer balancer = await StartAsync(options, []);

        using Socket client = await balancer.ConnectAsync();
        Task<Socket> accepting = _b.AcceptAsync();
        Task<string> answer = client.ReadAsync(5);
        Assert.Same(accepting, await Task.WhenAny(accepting, answer));
        using Socket served = await accepting;
        await served.WriteAsync("sorry");

        Assert.Equal("sorry", await answer);
    }

    // Not the port of a closed listener: the next listener of another test could get it.
    private static RealServer Refusing() => new("127.0.0.1", FreePorts.Draw(1)[0]);

    private ValueTask<TcpBalancer> StartAsync(TcpBalancerOptions options) => StartAsync(options, _a, _b);

    private static ValueTask<TcpBalancer> StartAsync(TcpBalancerOptions options, params HeldServer[] servers)
    {
        foreach (HeldServer server in servers)
            options.Servers.Add(server.Address);
        return TcpBalancer.StartAsync(options, Token);
    }
}
