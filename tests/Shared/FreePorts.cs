using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Coordination;

/// <summary>
/// Ports of the loopback address for servers that start later, or again. No other program gets one of them meanwhile:
/// systems draw the ports of connections, and of listeners that take any port, from above.
/// </summary>
internal static class FreePorts
{
    private const int Count = 10_000;

    // The suite with counterparts runs beside the others, and its servers leave their ports unused for a while.
    private static readonly int Lowest =
        typeof(FreePorts).Assembly.GetName().Name == "Coordination.Interop.Tests" ? 12_000 : 12_000 + Count;

    // No port is drawn twice: the server of another test may not listen yet.
    private static readonly ConcurrentDictionary<int, bool> Drawn = new();

    public static int[] Draw(int count)
    {
        int[] ports = new int[count];
        for (int i = 0; i < count; i++)
            ports[i] = DrawOne();
        return ports;
    }

    private static int DrawOne()
    {
        int port;
        do
            port = Random.Shared.Next(Lowest, Lowest + Count);
        while (!IsFree(port) || !Drawn.TryAdd(port, true));
        return port;
    }

    private static bool IsFree(int port)
    {
        try
        {
            // It does not listen: a process that is being started has a copy of each socket for a moment.
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
