using System.Net;
using System.Net.Sockets;

namespace Coordination.Samples.Server;

/// <summary>The ports that the server opens after its replica has started.</summary>
internal static class ClientPorts
{
    /// <summary>Binds each port for a moment, without listening.</summary>
    /// <exception cref="SocketException">A port is in use, or the address is not of this machine.</exception>
    public static void RequireFree(ServerFlags flags)
    {
        IPEndPoint? metrics = flags.MetricsPort is { } port ? new IPEndPoint(IPAddress.Loopback, port) : null;
        IPEndPoint?[] all = [flags.Server.EndPoint, flags.TlsServer?.EndPoint, metrics];
        foreach (IPEndPoint endPoint in all.OfType<IPEndPoint>())
        {
            using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (endPoint.Address.Equals(IPAddress.IPv6Any))
                socket.DualMode = true;
            socket.Bind(endPoint);
        }
    }
}
