using System.Net.Sockets;

namespace Coordination.Internal;

/// <summary>Lets the system end a quiet connection whose other machine has vanished.</summary>
internal static class KeepAlive
{
    // That is noticed after a minute and a half without an answer.
    private const int QuietSeconds = 60;
    private const int ProbeSeconds = 10;
    private const int ProbeCount = 3;

    public static void TurnOn(Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, QuietSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, ProbeSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, ProbeCount);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
    }
}
