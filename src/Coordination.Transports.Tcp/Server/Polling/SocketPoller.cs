using System.Collections.Concurrent;
using System.ComponentModel;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Streams;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>
/// A thread that waits for many sockets, and runs the loop of each connection when something has arrived for it.
/// Answers leave when everything that was ready is answered.
/// </summary>
/// <remarks>
/// .NET's own way receives twice for each arrival, and sends each answer at once. Between two answers a client has
/// nothing to do and sleeps. To wake it costs more than to answer: sets are 70 % faster this way, and gets 15 %.
/// </remarks>
internal sealed class SocketPoller : IWorkScheduler
{
    // Half of the processors: the other threads of the server and of the application need some too. Null until needed.
    private static readonly SocketPoller?[] All = new SocketPoller?[Math.Max(1, Environment.ProcessorCount / 2)];
    private static readonly Lock Starting = new();
    private static int _next;

    [ThreadStatic]
    private static List<SendBuffer>? _unsent; // Null on all other threads.

    private readonly Epoll _epoll = new();
    private readonly ConcurrentDictionary<long, PolledSocket> _sockets = new();
    private readonly ConcurrentQueue<IThreadPoolWorkItem> _posted = new();
    private readonly FastLane _fastLane;
    private readonly Thread _thread;
    private long _lastKey;

    private SocketPoller()
    {
        SlowLane = new SlowLane(this);
        _fastLane = new FastLane(_epoll.Wake);
        _thread = new Thread(Run) { IsBackground = true, Name = "Coordination sockets" };
        _thread.UnsafeStart();
    }

    /// <summary>Whether this operating system has what a poller needs.</summary>
    public static bool IsAvailable => OperatingSystem.IsLinux();

    /// <summary>Whether the caller runs on the thread of this poller.</summary>
    public bool IsCurrent => Thread.CurrentThread == _thread;

    /// <summary>Whether work of the <see cref="FastLane"/> waits for the thread.</summary>
    public bool HasUrgentWork => _fastLane.HasItems;

    /// <summary>Runs a few items on the thread in each round of the sockets that are ready.</summary>
    public IWorkScheduler SlowLane { get; }

    /// <summary>Starts to poll a socket that does not block.</summary>
    /// <exception cref="Win32Exception">The operating system has no memory or no handle for it.</exception>
    public static PolledSocket Poll(Socket socket)
    {
        uint index = (uint)Interlocked.Increment(ref _next) % (uint)All.Length;
        SocketPoller poller = Volatile.Read(ref All[index]) ?? Start(index);
        long key = Interlocked.Increment(ref poller._lastKey);
        var polled = new PolledSocket(socket, poller, key);
        poller._sockets[key] = polled; // First: the socket may be ready at once.
        try
        {
            poller._epoll.Watch(socket.SafeHandle, key);
        }
        catch
        {
            polled.Forget();
            throw;
        }

        return polled;
    }

    /// <summary>Sends soon what waits in a buffer: now, or with the answers of other connections.</summary>
    public static void Flush(SendBuffer sends)
    {
        if (_unsent is { } unsent)
            unsent.Add(sends);
        else
            sends.Flush();
    }

    /// <summary>Runs an item on the thread, after the loops of all sockets that are ready.</summary>
    public void Post(IThreadPoolWorkItem item)
    {
        _posted.Enqueue(item);
        _epoll.Wake();
    }

    /// <summary>Ends the polling of a socket.</summary>
    public void Forget(long key) => _sockets.TryRemove(key, out _);

    // If it fails, as in a process without free handles, the next connection tries again.
    private static SocketPoller Start(uint index)
    {
        lock (Starting)
        {
            return All[index] ??= new SocketPoller();
        }
    }

    private void Run()
    {
        SharedThread.Mark();
        if (All.Length == 1) // With more processors, other threads can do that work at the same time.
            RequestThread.Current = _fastLane;
        List<SendBuffer> unsent = _unsent = [];
        while (true)
        {
            int ready = _epoll.Wait();
            for (int i = 0; i < ready; i++)
            {
                (long key, uint events) = _epoll.Ready(i);
                if (key == Epoll.Woken)
                    RunPosted();
                else if (_sockets.TryGetValue(key, out PolledSocket? socket)) // It may have been closed since.
                    socket.Signal(events);
                _fastLane.OnServed();
            }

            _fastLane.RunSome();
            for (int i = 0; i < unsent.Count; i++) // A send may add others.
                unsent[i].Flush();
            unsent.Clear();
            _fastLane.EndRound();
        }
    }

    // Only the items that wait already. The loop of a socket that always has more to do is posted again and again, and
    // must not keep all others waiting.
    private void RunPosted()
    {
        for (int left = _posted.Count; left > 0 && _posted.TryDequeue(out IThreadPoolWorkItem? item); left--)
        {
            item.Execute();
            _fastLane.OnServed();
        }
    }
}
