using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing.Relaying;

namespace Coordination.Interop.Tests.Balancing;

/// <summary>The relay of a balancer, and the ways in which Linux reports a reset.</summary>
public sealed class KernelResetTests : IDisposable
{
    private readonly Socket _client;
    private readonly Socket _toClient;
    private readonly Socket _server;
    private readonly Socket _toServer;
    private readonly Relay _relay;

    public KernelResetTests()
    {
        Counterpart.Require(OperatingSystem.IsLinux() ? null : "only Linux tells the state of a socket.");
        (_client, _toClient) = Connect();
        (_toServer, _server) = Connect();
        _relay = new Relay(_toClient, _toServer, new RelayBuffers(4_096), TimeProvider.System);
    }

    public void Dispose()
    {
        _relay.Abort();
        _client.Dispose();
        _server.Dispose();
    }

    [Fact]
    public async Task A_reset_that_an_upload_meets_first_is_no_regular_end_of_the_answer()
    {
        _server.Reset();
        _toServer.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectError);

        // The failed send of the other direction, which has not told the relay yet.
        Assert.Throws<SocketException>(() => _toServer.Send("upload"u8));
        _ = _relay.RunAsync();

        await Assert.ThrowsAsync<IOException>(ReadAnswerAsync);
    }

    [Fact]
    public async Task An_answer_that_has_ended_before_a_reset_ends_regularly()
    {
        _server.Send("answer"u8);
        _server.Shutdown(SocketShutdown.Both);
        _toServer.Send("goodbye"u8);
        _toServer.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectError);

        _ = _relay.RunAsync();

        Assert.Equal("answer", await ReadAnswerAsync());
    }

    [Fact]
    public void A_reset_counts_as_an_end_while_the_other_side_does_not_read()
    {
        Task blocked = _toServer.SendAsync(new byte[64 << 20], TestContext.Current.CancellationToken).AsTask();
        _client.Send("upload"u8);
        _toClient.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectRead);
        _ = _relay.RunAsync();
        Assert.False(blocked.IsCompleted || _relay.IsHalfClosed);

        _client.Reset();
        _toClient.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectError);

        Assert.True(_relay.IsHalfClosed);
    }

    private static (Socket Dialled, Socket Accepted) Connect()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var dialled = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        dialled.Connect(listener.LocalEndpoint);
        return (dialled, listener.AcceptSocket());
    }

    private async Task<string> ReadAnswerAsync()
    {
        using var reader = new StreamReader(new NetworkStream(_client));
        return await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
    }
}
