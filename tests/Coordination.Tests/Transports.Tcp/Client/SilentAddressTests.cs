using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Client;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>A name has several addresses, and some of them answer late or never.</summary>
public sealed class SilentAddressTests
{
    private static readonly HostAddress Host = new("ensemble", 2181);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_address_that_drops_packets_does_not_hold_up_the_next_one()
    {
        using var full = new TcpListener(IPAddress.Loopback, 0);
        full.Start(backlog: OperatingSystem.IsLinux() ? 0 : 1); // Linux queues one connection more.
        using var filling = new TcpClient();
        await filling.ConnectAsync((IPEndPoint)full.LocalEndpoint, Stop);
        await using TcpWorld world = TcpWorld.Start();

        DialledServer server = await Dialler.DialAsync(
            Host,
            (_, _) => [((IPEndPoint)full.LocalEndpoint, IsLast: false), (world.Server.EndPoint, IsLast: true)],
            new TcpClientOptions { ConnectTimeout = TimeSpan.FromMinutes(1) },
            Stop);

        await server.Stream.DisposeAsync();
        Assert.Equal(world.Server.EndPoint, server.Address);
    }

    [Theory]
    [InlineData(1, new[] { 60 })]
    [InlineData(2, new[] { 60, 1, 1, 2, 2, 4 })]
    public async Task Slow_addresses_get_more_time_in_each_turn(int addresses, int[] limitsInSeconds)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = (IPEndPoint)listener.LocalEndpoint;
        var time = new SlowRoute(TimeSpan.FromSeconds(3));

        DialledServer server = await Dialler.DialAsync(
            Host,
            (_, _) => Enumerable.Range(1, addresses).Select(number => (address, number == addresses)),
            new TcpClientOptions { ConnectTimeout = TimeSpan.FromMinutes(1), TimeProvider = time },
            Stop);

        await server.Stream.DisposeAsync();
        Assert.Equal(limitsInSeconds, time.Limits.Select(limit => (int)limit.TotalSeconds));
    }

    /// <summary>A limit that is shorter than the delay has passed as soon as it is set.</summary>
    private sealed class SlowRoute(TimeSpan delay) : FakeTimeProvider
    {
        public List<TimeSpan> Limits { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Limits.Add(dueTime);
            return base.CreateTimer(callback, state, dueTime < delay ? TimeSpan.Zero : dueTime, period);
        }
    }
}
