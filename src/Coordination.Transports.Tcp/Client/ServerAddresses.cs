using System.Net;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Finds the addresses of the servers of a transport. It asks for all names at the first connection: the machine that
/// takes this server down may take DNS with it.
/// </summary>
internal sealed class ServerAddresses(HostAddress[] servers, HostLookups lookups)
{
    /// <summary>How long a client waits for a fresh answer. An old address may cost a third of its session.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private bool _hasBegun;

    /// <summary>Waits for the addresses of a server on the caller's thread.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">It has none.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public IPEndPoint[] Find(HostAddress server, CancellationToken cancellationToken)
    {
        if (!Interlocked.Exchange(ref _hasBegun, true))
        {
            foreach (string host in servers.Select(other => other.Host).Except([server.Host]))
            {
                if (!IPAddress.IsValid(host))
                    lookups.Prepare(host);
            }
        }

        IPAddress[] addresses = IPAddress.TryParse(server.Host, out IPAddress? given)
            ? [given]
            : lookups.Find(server.Host, Timeout.InfiniteTimeSpan, cancellationToken);
        return [.. addresses.Select(address => new IPEndPoint(address, server.Port))];
    }
}
