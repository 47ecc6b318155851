using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using Coordination.Recipes.VirtualIp.Balancing.Relaying;
using Coordination.Tests.Threads;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.VirtualIp.Balancing.Relaying;

public sealed class DiallerTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new();
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private readonly Socket _client = new(SocketType.Stream, ProtocolType.Tcp);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server.Dispose();
        _client.Dispose();
    }

    [Fact]
    public async Task A_connection_that_the_server_took_in_time_outlasts_a_full_pool()
    {
        TestScale.SkipIfQuick();
        // Only Linux tells the state of a connection.
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        if (OwnProcess.Told is null)
        {
            await OwnProcess.RunAsync([""], Token);
            return;
        }

        _server.Start();
        var full = new FullPool();
        Task<Socket?> dialling = DialAsync();
        using Socket served = _server.AcceptSocket();

        bool wasFull = full.IsFull;
        _clock.Advance(TimeSpan.FromMinutes(1));
        full.Dispose();

        using Socket? dialled = await dialling;
        Assert.True(wasFull);
        Assert.NotNull(dialled);
    }

    [Fact]
    public async Task A_server_that_does_not_answer_is_given_up()
    {
        // Linux ignores a client for which the backlog has no room.
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        _server.Start(backlog: 0);
        await _client.ConnectAsync(_server.LocalEndpoint, Token);
        Assert.True(_server.Server.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectRead));
        Task<Socket?> dialling = DialAsync();

        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Null(await dialling);
    }

    private Task<Socket?> DialAsync()
    {
        var backend = new Backend(new RealServer("127.0.0.1", ((IPEndPoint)_server.LocalEndpoint).Port));
        var dialler = new Dialler(new TcpBalancerOptions { TimeProvider = _clock }, NullLogger.Instance, Token);
        return dialler.ConnectAsync(backend, _client).AsTask();
    }
}
