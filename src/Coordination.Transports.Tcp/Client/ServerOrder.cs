using System.Net;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Decides where the connections of one client go: to the hosts in turn, and to the addresses of a host in random
/// order. Addresses that have failed come last. An attempt on a silent server costs a third of the session's time-out,
/// so the client must not return to it while there is another one.
/// </summary>
/// <param name="transport">The transport.</param>
/// <param name="hosts">The hosts.</param>
/// <param name="first">The index of the host to begin with.</param>
internal sealed class ServerOrder(TcpTransport transport, HostAddress[] hosts, int first) : ITransport
{
    // The addresses of a name may change for ever.
    private const int MostDoubted = 256;

    private readonly Lock _gate = new();

    // The addresses that have failed, and the one in use. The one that was tried longest ago is the first.
    private readonly List<IPEndPoint> _doubted = [];
    private IPEndPoint? _answered;
    private int _next = first;

    public ZPath Chroot => transport.Chroot;

    public ITransportConnection Open(IConnectionSink sink)
    {
        HostAddress host;
        lock (_gate)
            (host, _next) = (hosts[_next], (_next + 1) % hosts.Length);
        var connection = new ClientConnection(transport, this, host, sink);
        connection.Start();
        return connection;
    }

    /// <summary>Resolves a host anew, on the caller's thread. Each address that is taken counts as tried.</summary>
    public IEnumerable<IPEndPoint> AddressesOf(HostAddress host, CancellationToken cancellationToken)
    {
        IPEndPoint[] addresses = transport.Options.Resolve(host, cancellationToken);
        (transport.Options.Random ?? Random.Shared).Shuffle(addresses);
        lock (_gate)
            addresses = [.. addresses.OrderBy(address => _doubted.IndexOf(address))];
        foreach (IPEndPoint address in addresses)
        {
            Doubt(address);
            yield return address;
        }
    }

    /// <summary>A server has answered a handshake. The one that the client has left for it gets a new chance.</summary>
    public void OnGreeted(IPEndPoint address)
    {
        lock (_gate)
        {
            if (_answered is not null)
                _doubted.Remove(_answered);
            _answered = address;
        }
    }

    private void Doubt(IPEndPoint address)
    {
        lock (_gate)
        {
            if (address.Equals(_answered))
                _answered = null;
            if (!_doubted.Remove(address) && _doubted.Count == MostDoubted)
                _doubted.RemoveAt(0);
            _doubted.Add(address);
        }
    }
}
