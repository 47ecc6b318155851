using System.Net.Sockets;
using Coordination.Internal;

namespace Coordination.Recipes.VirtualIp.Balancing.Relaying;

/// <summary>What the sockets of clients and servers have in common.</summary>
internal static class SocketExtensions
{
    // The option TCP_INFO of Linux, and the places of two numbers in it: tcpi_bytes_acked and tcpi_notsent_bytes.
    private const int TcpInfo = 11;
    private const int TcpInfoBytes = 148;
    private const int ArrivedPlace = 120;
    private const int RestPlace = 144;

    /// <summary>Sends small writes at once, and notices a host that vanishes while nothing is sent.</summary>
    public static void Prepare(this Socket socket)
    {
        socket.NoDelay = true;
        KeepAlive.TurnOn(socket);
    }

    /// <summary>
    /// Returns whether the system still keeps bytes that the other end has no room for, and how many have arrived there
    /// so far. Only Linux tells.
    /// </summary>
    public static (bool HasRest, long ArrivedBytes) SeeSent(this Socket socket)
    {
        if (!OperatingSystem.IsLinux())
            return default;
        Span<byte> info = stackalloc byte[TcpInfoBytes];
        try
        {
            if (socket.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpInfo, info) < TcpInfoBytes)
                return default;
            return (BitConverter.ToUInt32(info[RestPlace..]) > 0, BitConverter.ToInt64(info[ArrivedPlace..]));
        }
        catch (Exception over) when (over is SocketException or ObjectDisposedException)
        {
            return default; // The connection has ended before.
        }
    }

    /// <summary>Ends a connection so that the other end sees a reset, and not a regular end. Idempotent.</summary>
    public static void Reset(this Socket socket)
    {
        try
        {
            socket.LingerState = new LingerOption(enable: true, seconds: 0);
        }
        catch (Exception over) when (over is SocketException or ObjectDisposedException)
        {
            // The connection has ended before.
        }

        socket.Dispose();
    }
}
