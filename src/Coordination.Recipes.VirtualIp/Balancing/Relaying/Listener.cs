using System.Net;
using System.Net.Sockets;

namespace Coordination.Recipes.VirtualIp.Balancing.Relaying;

/// <summary>Listens on a virtual IP, also while another host owns it.</summary>
internal static class Listener
{
    /// <summary>The clients that can wait for their acceptance. The operating system refuses more.</summary>
    private const int Backlog = 1_024;

    // Linux: ip(7) and ipv6(7), with the numbers of the kernel's headers.
    private const int IPv4Level = 0;
    private const int IPv4FreeBind = 15;
    private const int IPv6Level = 41;
    private const int IPv6FreeBind = 78;

    /// <summary>Binds a socket. The system refuses clients until <see cref="Listen"/>.</summary>
    /// <exception cref="SocketException">The port is taken, or the address cannot be listened on.</exception>
    public static Socket Bind(IPEndPoint endPoint)
    {
        var listener = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (endPoint.Address.Equals(IPAddress.IPv6Any))
                listener.DualMode = true;
            else if (OperatingSystem.IsLinux() && !IPAddress.IsLoopback(endPoint.Address))
                AllowForeignAddress(listener);
            listener.Bind(endPoint);
            return listener;
        }
        catch
        {
            listener.Dispose();
            throw;
        }
    }

    /// <summary>Lets clients connect.</summary>
    /// <exception cref="SocketException">
    /// The port was taken meanwhile. On Linux several sockets can be bound to a port until one of them listens.
    /// </exception>
    public static void Listen(Socket listener) => listener.Listen(Backlog);

    private static void AllowForeignAddress(Socket listener)
    {
        bool isIPv6 = listener.AddressFamily == AddressFamily.InterNetworkV6;
        listener.SetRawSocketOption(
            isIPv6 ? IPv6Level : IPv4Level, isIPv6 ? IPv6FreeBind : IPv4FreeBind, BitConverter.GetBytes(1));
    }
}
