using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>Where the next connection of a client goes.</summary>
public sealed class ServerOrderTests
{
    private static readonly HostAddress Host = new("ensemble", 2181);

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 8)];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory, MemberData(nameof(Seeds))]
    public void The_address_that_was_left_is_tried_after_all_others(int seed)
    {
        ServerOrder order = OrderOf(addresses: 3, seed);
        IPEndPoint left = Try(order);

        IPEndPoint[] round = [Try(order), Try(order), Try(order)];

        Assert.Distinct(round);
        Assert.Equal(left, round[^1]);
        Assert.Equal(round, [Try(order), Try(order), Try(order)]);
    }

    [Theory]
    [InlineData(ServerOrder.MostRemembered + 1, 1)]
    [InlineData(ServerOrder.MostRemembered + 2, 2)]
    public void Beyond_its_limit_a_client_forgets_the_order_of_the_oldest_addresses(int addresses, int forgotten)
    {
        SortedSet<int> places = [];
        for (int seed = 1; seed <= 20; seed++)
        {
            ServerOrder order = OrderOf(addresses, seed);
            List<IPEndPoint> round = [.. order.AddressesOf(Host, Stop).Select(one => one.Address)];
            places.Add(round.IndexOf(Try(order)));
        }

        Assert.Equal(Enumerable.Range(0, forgotten), places);
    }

    [Theory, MemberData(nameof(Seeds))]
    public void A_client_that_stays_gets_the_same_address_once(int seed)
    {
        ServerOrder order = OrderOf(addresses: 3, seed);
        IPEndPoint left = Try(order);

        order.Stay();

        IPEndPoint[] round = [Try(order), Try(order), Try(order)];
        Assert.Equal(left, round[0]);
        Assert.Distinct(round);
    }

    [Fact]
    public async Task A_client_that_stays_gets_the_same_host_once()
    {
        var asked = Channel.CreateUnbounded<HostAddress>();
        await using TcpWorld world = TcpWorld.Start();
        HostAddress[] hosts = [new("a", 1), new("b", 1), new("c", 1)];
        var order = new ServerOrder(world.Transport(options => options.Resolve = Resolve), hosts, first: 2);

        Assert.Equal(hosts[2], await OpenAsync());
        order.Stay();

        Assert.Equal((hosts[2], hosts[0]), (await OpenAsync(), await OpenAsync()));

        IPEndPoint[] Resolve(HostAddress host, CancellationToken _) =>
            asked.Writer.TryWrite(host) ? [world.Server.EndPoint] : [];

        async Task<HostAddress> OpenAsync()
        {
            using Coordination.Transports.ITransportConnection connection = order.Open(new RecordingSink());
            connection.Connect(new(SessionId.None, default, 5_000, Zxid.None, AcceptsReadOnly: false));
            return await asked.Reader.ReadAsync(Stop);
        }
    }

    [Fact]
    public void Only_the_last_address_is_marked() => Assert.Equal(
        [false, false, true], OrderOf(addresses: 3, seed: 1).AddressesOf(Host, Stop).Select(one => one.IsLast));

    [Fact]
    public void Clients_begin_at_all_addresses_of_a_name() =>
        Assert.Equal(3, Enumerable.Range(1, 30).Select(seed => Try(OrderOf(addresses: 3, seed))).Distinct().Count());

    [Fact]
    public async Task Clients_that_share_a_transport_take_their_own_turns()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using var leaving = Coordination.Transports.Tcp.Server.CoordinationServer.Start(
            world.Ensemble.Ensemble, new() { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
        var asked = Channel.CreateUnbounded<HostAddress>();
        int lookups = 0;
        var transport = new TcpTransport(ConnectionString.Parse("a:1,b:1"), new TcpClientOptions
        {
            Resolve = (host, _) =>
            {
                asked.Writer.TryWrite(host);
                return [Interlocked.Increment(ref lookups) == 1 ? leaving.EndPoint : world.Server.EndPoint];
            },
        });
        var patient = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromMinutes(5) };
        await using CoordinationClient first = await CoordinationClient.ConnectAsync(transport, patient);
        await using CoordinationClient second = await CoordinationClient.ConnectAsync(transport, patient);

        await leaving.DisposeAsync();

        HostAddress[] hosts = await asked.Reader.ReadAllAsync(Stop).Take(3).ToArrayAsync(Stop);
        Assert.NotEqual(hosts[0], hosts[1]);
        Assert.NotEqual(hosts[0], hosts[2]);
    }

    [Fact]
    public async Task A_refused_handshake_is_repeated_in_its_plain_form_at_the_same_address_only()
    {
        using var refusing = new TcpListener(IPAddress.Loopback, 0);
        refusing.Start();
        await using TcpWorld world = TcpWorld.Start();
        int lookups = 0;
        TcpTransport transport = world.Transport(options => options.Resolve = (_, _) =>
            [Interlocked.Increment(ref lookups) == 1 ? (IPEndPoint)refusing.LocalEndpoint : world.Server.EndPoint]);
        var sink = new RecordingSink();

        using Coordination.Transports.ITransportConnection connection = transport.Open(sink);
        connection.Connect(new(SessionId.None, default, 5_000, Zxid.None, AcceptsReadOnly: false));
        for (int handshake = 0; handshake < 2; handshake++)
        {
            using Socket taken = await refusing.AcceptSocketAsync(Stop);
            await taken.ReceiveAsync(new byte[1024], Stop);
        }

        Assert.Equal(Coordination.Transports.CloseReason.Refused, await sink.Closed);
        Assert.Equal(1, lookups);
    }

    private static ServerOrder OrderOf(int addresses, int seed)
    {
        var options = new TcpClientOptions
        {
            Random = new Random(seed),
            Resolve = (_, _) =>
                [.. Enumerable.Range(1, addresses).Select(port => new IPEndPoint(IPAddress.Loopback, port))],
        };
        return new ServerOrder(new TcpTransport(ConnectionString.Parse($"{Host}"), options), [Host], first: 0);
    }

    private static IPEndPoint Try(ServerOrder order) => order.AddressesOf(Host, Stop).First().Address;
}
