using System.Net;
using System.Net.Sockets;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Connects a socket to another replica. It blocks, because an asynchronous call completes on the thread pool, and the
/// application may use all its threads.
/// </summary>
internal static class PeerDialling
{
    // The option TCP_USER_TIMEOUT of Linux (RFC 5482). It closes a connection if sent data is not acknowledged in time.
    // TCP alone repeats the data less and less often. After an outage of one minute it may need another minute to
    // notice that the network works again.
    private const int LinuxTcp = 6;
    private const int LinuxUserTimeout = 18;

    // Windows and macOS do not report a refused connection as writable. On macOS a wait also holds up the thread that
    // closes the socket.
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(50);

    /// <exception cref="SocketException">The other side refuses, or does not answer within the patience.</exception>
    public static void Connect(Socket socket, IPEndPoint address, TimeSpan patience)
    {
        socket.Blocking = false;
        try
        {
            socket.Connect(address);
        }
        catch (SocketException pending)
            when (pending.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress)
        {
            WaitUntilConnected(socket, patience);
        }

        socket.Blocking = true;
        byte[] milliseconds = BitConverter.GetBytes((int)patience.TotalMilliseconds);
        if (OperatingSystem.IsLinux())
            socket.SetRawSocketOption(LinuxTcp, LinuxUserTimeout, milliseconds);
    }

    private static void WaitUntilConnected(Socket socket, TimeSpan patience)
    {
        for (TimeSpan waited = TimeSpan.Zero; waited < patience; waited += Look)
        {
            bool isWritable = socket.Poll(Look, SelectMode.SelectWrite);
            if (socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error) is int error and not 0)
                throw new SocketException(error);
            if (isWritable)
                return;
        }

        throw new SocketException((int)SocketError.TimedOut);
    }
}
