using System.Collections.Concurrent;
using System.ComponentModel;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client.Polling;

/// <summary>
/// The thread that waits for the sockets of all clients in the process, and reads what arrives. It runs no code of the
/// application: callers continue on the thread pool.
/// </summary>
/// <remarks>
/// .NET's own way to wait receives three times for each arrival, and passes it to the pool before it is read. A get
/// takes a fifth less processor time with this thread.
/// </remarks>
internal sealed class ArrivalPoller
{
    private static readonly Lock Starting = new();
    private static ArrivalPoller? _shared;

    private readonly Epoll _epoll = new();
    private readonly ConcurrentDictionary<long, ClientSocket> _sockets = new();

    private ArrivalPoller() => new Thread(Run) { IsBackground = true, Name = "Coordination answers" }.UnsafeStart();

    /// <summary>
    /// Returns the poller of this process. Returns null on other systems than Linux, and while the system has no handle
    /// or no thread for it.
    /// </summary>
    public static ArrivalPoller? Find()
    {
        if (!OperatingSystem.IsLinux())
            return null;
        try
        {
            lock (Starting)
                return _shared ??= new ArrivalPoller();
        }
        catch (Exception none) when (none is Win32Exception or OutOfMemoryException)
        {
            return null;
        }
    }

    /// <summary>
    /// Calls <see cref="ClientSocket.OnPolled"/> once if data waits now, and once for each later arrival. Returns false
    /// if the socket is closed, or the system cannot watch it.
    /// </summary>
    public bool TryWatch(ClientSocket client, Socket socket)
    {
        _sockets[client.Key] = client; // First: the socket may be ready at once.
        try
        {
            _epoll.Watch(socket.SafeHandle, client.Key);
            return true;
        }
        catch (Exception refused) when (refused is Win32Exception or ObjectDisposedException)
        {
            Forget(client);
            return false;
        }
    }

    /// <summary>Lets go of a socket that was closed.</summary>
    public void Forget(ClientSocket client) => _sockets.TryRemove(client.Key, out _);

    private void Run()
    {
        SharedThread.Mark();
        while (true)
            Serve(_epoll.Wait());
    }

    // A method of its own, so that no variable keeps a closed client alive while the thread waits.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Serve(int ready)
    {
        for (int i = 0; i < ready; i++)
        {
            (long key, uint events) = _epoll.Ready(i);
            if ((events & (Epoll.Input | Epoll.End)) != 0 && _sockets.TryGetValue(key, out ClientSocket? client))
                client.OnPolled(hasEnded: (events & Epoll.End) != 0);
        }
    }
}
