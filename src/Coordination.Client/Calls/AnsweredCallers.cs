using System.Collections.Concurrent;
using Coordination.Work;

namespace Coordination.Calls;

/// <summary>
/// Continues the answered callers of one client on the thread pool. One thread continues many in a row, so that it has
/// the client's state in its cache, and no other thread competes for the gate. Before it continues a caller, it posts
/// itself again if more are waiting. So another thread takes those over if that caller is slow.
/// </summary>
internal sealed class AnsweredCallers(IWorkScheduler pool) : IWorkScheduler, IThreadPoolWorkItem
{
    /// <summary>The most callers that one item continues. Then the other items of the pool have their turn.</summary>
    private const int MostInRow = 64;

    private readonly ConcurrentQueue<IThreadPoolWorkItem> _callers = new();

    // Whenever a caller waits, this is true or a thread is about to make it so.
    private bool _isPosted;

    public void Post(IThreadPoolWorkItem item)
    {
        _callers.Enqueue(item);
        PostSelf();
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _isPosted, false);
        ExecutionContext? clean = ExecutionContext.Capture();
        SynchronizationContext? usual = SynchronizationContext.Current;
        for (int run = 0; run < MostInRow && _callers.TryDequeue(out IThreadPoolWorkItem? caller); run++)
        {
            if (!Volatile.Read(ref _isPosted) && !_callers.IsEmpty)
                PostSelf();
            caller.Execute();

            // The next caller must not see a context that this one has left on the thread. The pool removes it.
            if (ExecutionContext.Capture() != clean || SynchronizationContext.Current != usual)
                return;
        }
    }

    private void PostSelf()
    {
        if (!Interlocked.Exchange(ref _isPosted, true))
            pool.Post(this);
    }
}
