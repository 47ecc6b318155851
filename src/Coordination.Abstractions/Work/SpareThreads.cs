using System.Diagnostics.CodeAnalysis;

namespace Coordination.Work;

/// <summary>
/// Threads of the library for items that may block: callbacks of the application on a token that reports a loss, and
/// the creation of connections. If no thread is free, a new one starts. So no item waits for the application's thread
/// pool, and without <see cref="Most"/> none waits for another. Idle threads end.
/// </summary>
/// <remarks>
/// Only one thread starts at a time. When it runs, it starts the next one if items still wait. So a thousand short
/// items need a few threads, and a thousand items that block get a thousand threads. The thread that has worked last is
/// woken first, so that steady work does not keep all of them alive.
/// </remarks>
/// <param name="longestIdle">The time without an item after which a thread ends.</param>
internal sealed class SpareThreads(TimeSpan longestIdle)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly Queue<IThreadPoolWorkItem> _waiting = [];
    private readonly List<AutoResetEvent> _idle = [];
    private int _threads;
    private int _woken; // The threads that are not idle any more, and have not looked for an item yet.
    private bool _isStarting;
    private ITimer? _retry;

    /// <summary>
    /// The most threads; null for no limit. With a limit, items wait for each other. So none may block, and each
    /// thread is a <see cref="SharedThread"/>.
    /// </summary>
    public int? Most { get; init; }

    /// <summary>Starts a thread. A test lets it fail.</summary>
    public Action<Thread> Start { get; init; } = static thread => thread.UnsafeStart();

    /// <summary>Whether the thread pool has a thread. A test says no.</summary>
    public Func<bool> PoolHasThread { get; init; } = static () => ThreadPool.ThreadCount > 0;

    public void Post(IThreadPoolWorkItem item)
    {
        AutoResetEvent? idle;
        lock (_gate)
        {
            _waiting.Enqueue(item);
            idle = FindThread();
        }

        idle?.Set(); // Not under the lock: the woken thread often runs at once, and would wait for it.
    }

    // The caller holds the lock.
    private AutoResetEvent? FindThread()
    {
        if (_waiting.Count > _woken && _idle is [.., AutoResetEvent idle])
        {
            _idle.RemoveAt(_idle.Count - 1);
            _woken++;
            return idle;
        }

        StartIfNeeded();
        return null;
    }

    // The caller holds the lock.
    private void StartIfNeeded()
    {
        if (_isStarting || _waiting.Count <= _woken || _threads == Most)
            return;
        try
        {
            _isStarting = true;
            Start(new Thread(Run) { IsBackground = true, Name = "Coordination, spare" });
            _threads++;
        }
        catch (OutOfMemoryException)
        {
            // The system allows no more threads, or the process has no free handle.
            _isStarting = false;
            DoWithoutNewThread();
        }
    }

    // The caller holds the lock. An empty pool could not start a thread either, and that would end the process.
    private void DoWithoutNewThread()
    {
        if (_threads == 0 && PoolHasThread())
        {
            while (_waiting.TryDequeue(out IThreadPoolWorkItem? item))
                ThreadPool.UnsafeQueueUserWorkItem(item, preferLocal: false);
            return;
        }

        try
        {
            // Existing threads take the items too, but all of them may block for good.
            _retry?.Dispose();
            _retry = TimeProvider.System.CreateOwnTimer(_ => Retry(), null, RetryPause, Timeout.InfiniteTimeSpan);
        }
        catch (OutOfMemoryException) when (_threads > 0)
        {
            // The thread of the timers could not start either. The next item tries again.
        }
    }

    private void Retry()
    {
        lock (_gate)
            StartIfNeeded();
    }

    private void Run()
    {
        if (Most is not null)
            SharedThread.Mark();
        using var alarm = new AutoResetEvent(initialState: false);
        lock (_gate)
            (_isStarting, _woken) = (false, _woken + 1);
        do
        {
            for (bool isWoken = true; TryTake(alarm, isWoken, out IThreadPoolWorkItem? item); isWoken = false)
                item.Execute();
        }
        while (TryWait(alarm));
    }

    /// <summary>Takes an item. Returns false if there is none; the thread is idle then.</summary>
    private bool TryTake(AutoResetEvent alarm, bool isWoken, [NotNullWhen(true)] out IThreadPoolWorkItem? item)
    {
        lock (_gate)
        {
            if (isWoken)
                _woken--;
            if (!_waiting.TryDequeue(out item))
                _idle.Add(alarm);
            StartIfNeeded();
            return item is not null;
        }
    }

    /// <summary>Waits to be woken. Returns false if the thread was idle for too long and has to end.</summary>
    private bool TryWait(AutoResetEvent alarm)
    {
        if (alarm.WaitOne(longestIdle))
            return true;
        lock (_gate)
        {
            if (_idle.Remove(alarm))
            {
                _threads--;
                return false;
            }
        }

        return alarm.WaitOne(); // It is being woken just now.
    }
}
