using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Chooses the IP from which a link dials. The members answer a new replica at the IP from which it has dialled. On a
/// machine with several, the system may choose one at which the replica does not listen. But a route or a firewall may
/// allow only the system's choice, so that comes first, and again after each failure.
/// </summary>
/// <param name="listening">The IP at which this replica listens.</param>
/// <param name="prefersListening">The choice of all links. The replica makes new ones while it joins.</param>
internal sealed class SourceChoice(IPAddress listening, StrongBox<bool> prefersListening)
{
    private bool _wasBound;
    private bool _hasBoundInVain;

    /// <summary>Changes the choice, because the last connection has brought no answer.</summary>
    public void TryOther() => Volatile.Write(ref prefersListening.Value, !_wasBound);

    /// <exception cref="SocketException">The other side refuses, or does not answer within the patience.</exception>
    public void Connect(Socket socket, IPEndPoint address, TimeSpan patience)
    {
        _wasBound = Volatile.Read(ref prefersListening.Value) && !_hasBoundInVain
            && listening.AddressFamily == address.AddressFamily;
        _hasBoundInVain = _wasBound; // Until it has connected.
        if (_wasBound)
            socket.Bind(new IPEndPoint(listening, 0));
        PeerDialling.Connect(socket, address, patience);
        _hasBoundInVain = false;
    }
}
