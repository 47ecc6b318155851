using System.Collections.Concurrent;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>
/// Items that a <see cref="SocketPoller"/> runs between two sockets, in their order: see <see cref="HostThread"/>. If
/// they waited for the end of a round, the disk of a replica would be idle for most of it.
/// </summary>
/// <param name="wake">Ends the wait of the poller.</param>
internal sealed class FastLane(Action wake) : IWorkScheduler
{
    /// <summary>
    /// The most items between two sockets. They are the core of a replica, and the applier that it has woken. Items
    /// that post further ones must not keep the sockets waiting.
    /// </summary>
    public const int MostAtOnce = 2;

    private readonly ConcurrentQueue<IThreadPoolWorkItem> _items = new();

    public void Post(IThreadPoolWorkItem item)
    {
        _items.Enqueue(item);
        if (HostThread.Current != this)
            wake();
    }

    public void PostApart(IThreadPoolWorkItem item) => WorkScheduler.ThreadPool.PostApart(item);

    /// <summary>Runs the next items. Only the poller calls this.</summary>
    public void RunSome()
    {
        for (int left = MostAtOnce; left > 0 && _items.TryDequeue(out IThreadPoolWorkItem? item); left--)
            item.Execute();
    }

    /// <summary>Keeps the poller awake if items are left. It calls this before it waits.</summary>
    public void EndRound()
    {
        if (!_items.IsEmpty)
            wake();
    }
}
