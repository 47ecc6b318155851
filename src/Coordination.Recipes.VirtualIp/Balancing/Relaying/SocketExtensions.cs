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

    // Values of tcpi_state, the first byte.
    private const byte TcpEstablished = 1;
    private const byte TcpClose = 7;
    private const byte TcpCloseWait = 8;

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
        Span<byte> info = stackalloc byte[TcpInfoBytes];
        return TryReadInfo(socket, info)
            ? (BitConverter.ToUInt32(info[RestPlace..]) > 0, BitConverter.ToInt64(info[ArrivedPlace..])) : default;
    }

    /// <summary>
    /// Returns whether the system has completed a connect, even if .NET has not heard of it yet. Only Linux tells.
    /// </summary>
    public static bool HasConnected(this Socket socket)
    {
        Span<byte> state = stackalloc byte[1];
        return TryReadInfo(socket, state) && state[0] is TcpEstablished or TcpCloseWait;
    }

    /// <summary>Returns whether the connection was reset, or both sides have ended it. Only Linux tells.</summary>
    public static bool IsClosed(this Socket socket)
    {
        Span<byte> state = stackalloc byte[1];
        return TryReadInfo(socket, state) && state[0] == TcpClose;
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

    private static bool TryReadInfo(Socket socket, Span<byte> info)
    {
        try
        {
            return OperatingSystem.IsLinux()
                && socket.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpInfo, info) == info.Length;
        }
        catch (Exception over) when (over is SocketException or ObjectDisposedException)
        {
            return false; // The connection has ended before.
        }
    }
}
