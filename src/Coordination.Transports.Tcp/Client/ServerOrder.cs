using System.Net;
using Coordination.Internal;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Decides where the connections of one client go: to the hosts in turn, and to the addresses of a host in turn.
/// An attempt on a silent server costs a third of the session's time-out, so the client must not return to it before
/// it has tried the others.
/// </summary>
/// <param name="transport">The transport.</param>
/// <param name="hosts">The hosts.</param>
/// <param name="first">The index of the host to begin with.</param>
internal sealed class ServerOrder(TcpTransport transport, HostAddress[] hosts, int first)
    : ITransport, IRotatingTransport
{
    /// <summary>How many addresses are remembered. Those of a name may change again and again.</summary>
    public const int MostRemembered = 256;

    private readonly Lock _gate = new();
    private readonly List<IPEndPoint> _tried = []; // The latest is the last.
    private int _next = first;
    private IPEndPoint? _again;

    public ZPath Chroot => transport.Chroot;

    public ITransportConnection Open(IConnectionSink sink)
    {
        HostAddress host;
        lock (_gate)
            (host, _next) = (hosts[_next], (_next + 1) % hosts.Length);
        var connection = new ClientConnection(transport, host, AddressesOf, sink);
        connection.Start();
        return connection;
    }

    public void Stay()
    {
        lock (_gate)
            (_next, _again) = ((_next + hosts.Length - 1) % hosts.Length, _tried.LastOrDefault());
    }

    /// <summary>Resolves a host anew, on the caller's thread. Each address that is taken counts as tried.</summary>
    public IEnumerable<(IPEndPoint Address, bool IsLast)> AddressesOf(
        HostAddress host, CancellationToken cancellationToken)
    {
        IPEndPoint[] addresses = transport.Resolve(host, cancellationToken);
        (transport.Options.Random ?? Random.Shared).Shuffle(addresses);
        lock (_gate)
        {
            addresses = [.. addresses.OrderBy(address => (!address.Equals(_again), _tried.IndexOf(address)))];
            _again = null;
        }

        for (int index = 0; index < addresses.Length; index++)
        {
            NoteTried(addresses[index]);
            yield return (addresses[index], index == addresses.Length - 1);
        }
    }

    private void NoteTried(IPEndPoint address)
    {
        lock (_gate)
        {
            if (!_tried.Remove(address) && _tried.Count == MostRemembered)
                _tried.RemoveAt(0);
            _tried.Add(address);
        }
    }
}
