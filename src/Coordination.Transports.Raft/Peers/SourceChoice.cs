using System.Net;
using System.Net.Sockets;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Chooses the IP from which a link dials. The members answer a new replica at the IP from which it has dialled. On a
/// machine with several, the system may choose one at which the replica does not listen.
/// </summary>
/// <param name="listening">The IP at which this replica listens.</param>
internal sealed class SourceChoice(IPAddress listening)
{
    // A route or a firewall may allow only the system's choice. So after this many failures, one attempt has that.
    private const int MostFailures = 2;

    private int _failures;

    /// <summary>Connects a socket. A replica without a cluster prefers the IP at which it listens.</summary>
    /// <exception cref="SocketException">The other side refuses, or does not answer within the patience.</exception>
    public void Connect(Socket socket, IPEndPoint address, TimeSpan patience, bool hasJoined)
    {
        bool binds = !hasJoined && _failures < MostFailures && listening.AddressFamily == address.AddressFamily
            && IPAddress.IsLoopback(listening) == IPAddress.IsLoopback(address.Address);
        _failures = binds ? _failures + 1 : 0;
        if (binds)
            socket.Bind(new IPEndPoint(listening, 0));
        PeerDialling.Connect(socket, address, patience);
        _failures = 0;
    }
}
