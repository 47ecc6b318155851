using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Coordination;

/// <summary>
/// Stands between clients and a server, and cuts their connections, or holds back what they say, when a test says so.
/// </summary>
internal sealed class CuttableProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentBag<Socket> _sockets = [];
    private readonly IPEndPoint _server;
    private readonly Func<Socket, IPEndPoint, Task>? _connect;
    private readonly Task _accepting;
    private readonly TaskCompletionSource _turnedAway = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isCut;
    private volatile TaskCompletionSource _flow = new();

    /// <param name="server">Where the server is.</param>
    /// <param name="connect">How to connect to it where that may take a while; null to try it once.</param>
    public CuttableProxy(string server, Func<Socket, IPEndPoint, Task>? connect = null)
    {
        _server = IPEndPoint.Parse(server);
        _connect = connect;
        _flow.SetResult();
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>As clients take it: <c>127.0.0.1:port</c>.</summary>
    public string ConnectString => $"{_listener.LocalEndpoint}";

    /// <summary>Ends when a new connection has been cut for the first time.</summary>
    public Task TurnedAway => _turnedAway.Task;

    /// <summary>Cuts every connection there is, and every new one at once, until <see cref="Heal"/>.</summary>
    public void Cut()
    {
        _isCut = true;
        DisposeSockets();
    }

    /// <summary>Nothing arrives any more, either way, on connections old and new, until <see cref="Heal"/>.</summary>
    public void Stall() => _flow = new TaskCompletionSource();

    public void Heal()
    {
        _isCut = false;
        _flow.TrySetResult();
    }

    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        Heal();
        Cut();
        await _accepting;
    }

    private void DisposeSockets()
    {
        while (_sockets.TryTake(out Socket? socket))
            socket.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                Task joined = JoinAsync(await _listener.AcceptSocketAsync());
                if (_connect is null)
                    await joined;
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException or InvalidOperationException)
        {
            // The test is over.
        }
    }

    private async Task JoinAsync(Socket client)
    {
        var server = new Socket(SocketType.Stream, ProtocolType.Tcp);
        _sockets.Add(client);
        _sockets.Add(server);
        if (_isCut)
        {
            DisposeSockets();
            _turnedAway.TrySetResult();
        }

        try
        {
            await (_connect?.Invoke(server, _server) ?? server.ConnectAsync(_server));
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            client.Dispose();
            server.Dispose();
            return; // Cut, or the server is gone; others may still come.
        }

        _ = PumpAsync(client, server);
        _ = PumpAsync(server, client);
    }

    private async Task PumpAsync(Socket from, Socket to)
    {
        byte[] buffer = new byte[64 * 1024];
        try
        {
            while (await from.ReceiveAsync(buffer) is var count and > 0)
            {
                await _flow.Task;
                await to.SendAsync(buffer.AsMemory(0, count));
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // Cut.
        }
        finally
        {
            from.Dispose();
            to.Dispose();
        }
    }
}
