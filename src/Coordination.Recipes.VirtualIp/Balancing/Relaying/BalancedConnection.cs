using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Balancing.Relaying;

/// <summary>The connection of one client, from its acceptance to its end.</summary>
internal sealed class BalancedConnection(
    Socket client, ServerPool pool, Dialler dialler, RelayBuffers buffers, TimeProvider clock)
{
    private volatile Backend? _backend;
    private volatile Relay? _relay;

    /// <summary>The server that has the connection, or is about to get it; null before it is chosen.</summary>
    public Backend? Backend => _backend;

    /// <summary>Finds a server for the client, and relays until the connection ends.</summary>
    /// <returns>Whether a server has taken the connection. If not, the client sees a reset.</returns>
    public async Task<bool> RunAsync()
    {
        await new LaterTurn(WorkScheduler.ThreadPool); // The caller accepts the next client meanwhile.
        try
        {
            client.Prepare();
            ulong hash = client.RemoteEndPoint is IPEndPoint from ? ClientHash.Of(from.Address) : 0;
            List<Backend>? tried = null;
            while (pool.Take(hash, tried) is { } backend)
            {
                if (await TryServeAsync(backend).ConfigureAwait(false))
                    return true;
                (tried ??= []).Add(backend);
            }

            return false;
        }
        catch (Exception gone) when (gone is SocketException or ObjectDisposedException)
        {
            return true; // The client has left before it had a server.
        }
        finally
        {
            client.Reset();
        }
    }

    /// <summary>Ends the connection at once. The client sees a reset, and so does the server.</summary>
    public void Abort()
    {
        // A relay that begins meanwhile finds the client's socket closed, and ends by itself.
        client.Reset();
        _relay?.Abort();
    }

    /// <summary>Ends the connection if nothing was relayed for too long.</summary>
    public void EndIfIdle(TimeSpan idleTimeout, TimeSpan halfClosedTimeout)
    {
        if (_relay is not { } relay)
            return;
        TimeSpan longest = relay.IsHalfClosed ? halfClosedTimeout : idleTimeout;
        if (longest != Timeout.InfiniteTimeSpan && relay.IdleTime >= longest && !relay.StillDelivers())
            Abort();
    }

    private async Task<bool> TryServeAsync(Backend backend)
    {
        _backend = backend;
        try
        {
            using Socket? server = await dialler.ConnectAsync(backend, client).ConfigureAwait(false);
            if (server is null)
                return false;
            var relay = new Relay(client, server, buffers, clock);
            _relay = relay;
            await relay.RunAsync().ConfigureAwait(false);
            client.Dispose(); // Both directions have ended, so this is no reset.
            return true;
        }
        finally
        {
            pool.Release(backend);
        }
    }
}
