using System.Net;
using System.Net.Sockets;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Chooses the IP from which a link dials. The members answer a new replica at the IP from which it has dialled. On a
/// machine with several, the system may choose one at which the replica does not listen. But a route or a firewall may
/// allow only the system's choice, so that comes first, and again after each failure.
/// </summary>
/// <param name="listening">The IP at which this replica listens.</param>
internal sealed class SourceChoice(IPAddress listening)
{
    private bool _prefersListening;

    /// <summary>Changes the choice, because the last connection has brought no answer.</summary>
    public void TryOther() => _prefersListening = !_prefersListening;

    /// <exception cref="SocketException">The other side refuses, or does not answer within the patience.</exception>
    public void Connect(Socket socket, IPEndPoint address, TimeSpan patience)
    {
        bool binds = _prefersListening && listening.AddressFamily == address.AddressFamily;
        _prefersListening = false;
        if (binds)
            socket.Bind(new IPEndPoint(listening, 0));
        PeerDialling.Connect(socket, address, patience);
        _prefersListening = binds; // The other side would take another IP for a move.
    }
}
