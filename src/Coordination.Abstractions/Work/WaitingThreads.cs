using System.Collections.Concurrent;

namespace Coordination.Work;

/// <summary>
/// All threads that block until work of the library is done. They can fill the thread pool, so the
/// <see cref="OwnThread"/> pumps the clients while there are any.
/// </summary>
internal static class WaitingThreads
{
    /// <summary>The time before clients are pumped. It doubles after each time, up to the longest pause.</summary>
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(16);

    private static readonly ConcurrentDictionary<int, WaitingThread> Threads = [];
    private static readonly ConcurrentDictionary<IPumped, bool> Clients = [];
    private static readonly OwnTimer Pumping = new(OwnThread.Shared, static _ => Pump(), null);
    private static TimeSpan _pause = ShortestPause;

    /// <summary>Registers a client that has to be pumped while threads wait.</summary>
    public static void Add(IPumped client) => Clients[client] = true;

    public static void Remove(IPumped client) => Clients.TryRemove(client, out _);

    /// <summary>The caller begins to wait.</summary>
    public static void Add(WaitingThread thread)
    {
        Threads[Environment.CurrentManagedThreadId] = thread;
        _pause = ShortestPause;
        OwnThread.Shared.Hasten(Pumping, ShortestPause); // A series of short waits must not put off an older one.
    }

    /// <summary>The caller has ended a wait. It continues an outer wait if there is one.</summary>
    public static void Remove(WaitingThread thread, WaitingThread? outer)
    {
        if (outer is null)
            Threads.TryRemove(KeyValuePair.Create(Environment.CurrentManagedThreadId, thread));
        else
            Threads[Environment.CurrentManagedThreadId] = outer;
    }

    /// <summary>
    /// Returns the waiting thread with this id. If there is none, returns any other waiting thread, or null.
    /// </summary>
    public static WaitingThread? Find(int id = 0) =>
        Threads.TryGetValue(id, out WaitingThread? thread) ? thread : Threads.FirstOrDefault().Value;

    private static void Pump()
    {
        if (Threads.IsEmpty)
            return;
        foreach (KeyValuePair<IPumped, bool> client in Clients)
            client.Key.Pump();
        OwnThread.Shared.Hasten(Pumping, _pause);
        _pause = _pause * 2 < LongestPause ? _pause * 2 : LongestPause;
    }
}
