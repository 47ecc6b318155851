using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Balancing.Relaying;

/// <summary>Opens the connections to the servers.</summary>
internal sealed partial class Dialler(TcpBalancerOptions options, ILogger logger, CancellationToken stopping)
{
    /// <summary>Connects to a server for a client. Null if the server refuses, or does not answer in time.</summary>
    public async ValueTask<Socket?> ConnectAsync(Backend backend, Socket client)
    {
        Socket? server = null;
        try
        {
            server = Open(backend);
            await ConnectAsync(server, backend, client).ConfigureAwait(false);
            return server;
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            server?.Reset();
            Log.NotConnected(logger, backend.Key, failure.Message);
            return null;
        }
        catch
        {
            server?.Reset();
            throw;
        }
    }

    // It throws a SocketException if the process has no file handle left.
    private static Socket Open(Backend backend) => backend.EndPoint is IPEndPoint { AddressFamily: var family }
        ? new Socket(family, SocketType.Stream, ProtocolType.Tcp)
        : new Socket(SocketType.Stream, ProtocolType.Tcp);

    // The timer needs no thread of the pool, but the completion of a connect does. A server that has answered in time
    // must not fail because the pool is busy.
    private static void CancelUnlessConnected(Socket server, CancellationTokenSource end)
    {
        if (!server.HasConnected())
            end.Cancel();
    }

    private async ValueTask ConnectAsync(Socket server, Backend backend, Socket client)
    {
        var end = new CancellationTokenSource(); // Never disposed: the timer may fire late.
        using ITimer limit = options.TimeProvider.CreateOwnTimer(
            _ => CancelUnlessConnected(server, end), state: null, options.ConnectTimeout, Timeout.InfiniteTimeSpan);
        using CancellationTokenRegistration stop = stopping.UnsafeRegister(
            static source => ((CancellationTokenSource)source!).Cancel(), end); // Not null: it is the state passed in.
        await server.ConnectAsync(backend.EndPoint, end.Token).ConfigureAwait(false);
        server.Prepare();
        if (!options.SendsProxyHeader)
            return;
        // A new socket has room for so few bytes.
        if (client.RemoteEndPoint is IPEndPoint from && client.LocalEndPoint is IPEndPoint to)
            await server.SendAsync(ProxyHeader.Of(from, to), SocketFlags.None, end.Token).ConfigureAwait(false);
    }
}
