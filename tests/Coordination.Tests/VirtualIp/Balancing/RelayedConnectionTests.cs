using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Balancing.Relaying;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.VirtualIp.Balancing;

/// <summary>One connection through a balancer, with both ends in the hands of the test.</summary>
public sealed class RelayedConnectionTests : IDisposable
{
    private readonly HeldServer _server = new();

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task A_client_can_end_its_request_and_still_read_the_answer()
    {
        await using TcpBalancer balancer = await StartAsync();
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();

        await client.WriteAsync("request");
        client.Shutdown(SocketShutdown.Send);
        Assert.Equal("request", await served.ReadToEndAsync());

        await served.WriteAsync("answer");
        served.Dispose();
        Assert.Equal("answer", await client.ReadToEndAsync());
    }

    [Fact]
    public async Task A_server_can_end_its_side_and_still_read()
    {
        await using TcpBalancer balancer = await StartAsync();
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();

        served.Shutdown(SocketShutdown.Send);
        Assert.Equal("", await client.ReadToEndAsync());

        await client.WriteAsync("late");
        client.Dispose();
        Assert.Equal("late", await served.ReadToEndAsync());
    }

    [Fact]
    public async Task A_reset_of_the_server_is_a_reset_for_the_client()
    {
        await using TcpBalancer balancer = await StartAsync();
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();

        served.Reset();

        await Assert.ThrowsAsync<SocketException>(() => client.ReadToEndAsync());
    }

    [Fact]
    public async Task A_reset_of_the_client_is_a_reset_for_the_server()
    {
        await using TcpBalancer balancer = await StartAsync();
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();
        await client.WriteAsync("x");
        await served.ReadAsync(1);

        client.Reset();

        await Assert.ThrowsAsync<SocketException>(() => served.ReadToEndAsync());
    }

    [Fact]
    public async Task A_slow_reader_gets_every_byte_in_order()
    {
        const int length = 8 * 1024 * 1024;
        byte[] content = new byte[length];
        new Random(1).NextBytes(content);
        await using TcpBalancer balancer = await StartAsync(options => options.BufferBytes = 4_096);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();

        Task sending = SendAsync(served, content);
        byte[] received = new byte[length];
        int end = 0;
        for (int part = 1; end < length; part = (part * 7 % 5_003) + 1)
        {
            Memory<byte> room = received.AsMemory(end, Math.Min(part, length - end));
            int count = await client.ReceiveAsync(room, SocketFlags.None, TestContext.Current.CancellationToken);
            Assert.NotEqual(0, count);
            end += count;
        }

        await sending;
        Assert.True(content.AsSpan().SequenceEqual(received));
    }

    [Fact]
    public async Task An_idle_connection_is_reset_after_the_timeout()
    {
        var clock = new FakeTimeProvider();
        await using TcpBalancer balancer = await StartAsync(options =>
        {
            options.TimeProvider = clock;
            options.IdleTimeout = TimeSpan.FromMinutes(5);
        });
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();
        await client.WriteAsync("x");
        await served.ReadAsync(1);

        // The relay may note the time of its last byte only after the clock has moved.
        Task<string> reading = client.ReadToEndAsync();
        while (!reading.IsCompleted)
        {
            clock.Advance(TimeSpan.FromMinutes(6));
            await Task.Yield();
        }

        await Assert.ThrowsAsync<SocketException>(() => reading);
        await Assert.ThrowsAsync<SocketException>(() => served.ReadToEndAsync());
    }

    [Fact]
    public async Task A_connection_that_only_one_end_has_closed_is_reset_after_the_other_timeout()
    {
        var clock = new FakeTimeProvider();
        await using TcpBalancer balancer = await StartAsync(options => options.TimeProvider = clock);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();
        client.Shutdown(SocketShutdown.Send);
        Assert.Equal("", await served.ReadToEndAsync());

        clock.Advance(TimeSpan.FromMinutes(3));

        await Assert.ThrowsAsync<SocketException>(() => client.ReadToEndAsync());
    }

    [Fact]
    public async Task The_server_learns_the_address_of_the_client_if_it_wants_to()
    {
        await using TcpBalancer balancer = await StartAsync(options => options.SendsProxyHeader = true);
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await _server.AcceptAsync();
        await client.WriteAsync("x");

        // 16 bytes, two addresses, and the two ports.
        string header = await served.ReadAsync(28);
        int port = (header[24] << 8) | header[25];

        Assert.Equal(client.LocalEndPoint?.ToString(), $"127.0.0.1:{port}");
        Assert.Equal("x", await served.ReadAsync(1));
    }

    private static async Task SendAsync(Socket socket, ReadOnlyMemory<byte> content)
    {
        while (!content.IsEmpty)
        {
            int sent = await socket.SendAsync(content, SocketFlags.None, TestContext.Current.CancellationToken);
            content = content[sent..];
        }
    }

    private ValueTask<TcpBalancer> StartAsync(Action<TcpBalancerOptions>? configure = null)
    {
        var options = new TcpBalancerOptions { Check = null, Servers = { _server.Address } };
        configure?.Invoke(options);
        return TcpBalancer.StartAsync(options, cancellationToken: TestContext.Current.CancellationToken);
    }
}
