using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Coordination.Transports.Raft.Peers;

/// <summary>The addresses of this machine's interfaces.</summary>
internal static class MachineAddresses
{
    public static IPAddress[] List() =>
    [
        .. NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(card => card.GetIPProperties().UnicastAddresses).Select(unicast => unicast.Address),
    ];

    /// <summary>
    /// Whether this machine has an address. Binding it does not always tell: hosts with virtual IPs often allow any
    /// address (Linux: <c>ip_nonlocal_bind</c>).
    /// </summary>
    public static bool Has(IPAddress address)
    {
        try
        {
            var anyPort = new IPEndPoint(address, 0);
            using Socket socket = PeerAddress.SocketFor(anyPort);
            socket.Bind(anyPort);
            return IPAddress.IsLoopback(address) || List().Contains(address);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.AddressNotAvailable)
        {
            return false;
        }
        catch (NetworkInformationException)
        {
            return true; // A sandbox may hide the interfaces.
        }
    }
}
