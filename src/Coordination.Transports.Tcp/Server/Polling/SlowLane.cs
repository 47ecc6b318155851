using System.Collections.Concurrent;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>
/// Runs long items in their order, a few at a time. Everything else that waits for the scheduler runs in between.
/// Otherwise a heartbeat would wait for seconds behind hundreds of large requests.
/// </summary>
/// <param name="inner">Runs the items.</param>
internal sealed class SlowLane(IWorkScheduler inner) : IWorkScheduler, IThreadPoolWorkItem
{
    /// <summary>More than one, because a round of small requests may take much longer than a long item.</summary>
    public const int MostInARow = 4;

    private readonly ConcurrentQueue<IThreadPoolWorkItem> _waiting = new();
    private int _unfinished; // The lane is posted or runs as long as this is not 0.

    public void Post(IThreadPoolWorkItem item)
    {
        _waiting.Enqueue(item);
        if (Interlocked.Increment(ref _unfinished) == 1)
            inner.Post(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        for (int i = 0; i < MostInARow && _waiting.TryDequeue(out IThreadPoolWorkItem? item); i++)
        {
            item.Execute();
            if (Interlocked.Decrement(ref _unfinished) == 0)
                return;
        }

        inner.Post(this);
    }
}
