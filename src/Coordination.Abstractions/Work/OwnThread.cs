namespace Coordination.Work;

/// <summary>
/// A thread for timers that must not wait for the application's thread pool: heartbeats, the expiry of sessions, the
/// ends of waits. All clients of the process share it. Its timers are short and run no code of the application.
/// </summary>
/// <remarks>An exception in a callback is a bug of the library. It ends the process, as with any timer.</remarks>
internal sealed class OwnThread
{
    private readonly object _gate = new(); // Not a Lock: the thread waits on it.
    private readonly TimerHeap _timers = new();
    private Thread? _thread;
    private volatile OwnTimer? _running;

    /// <summary>The thread of the process. The first timer starts it.</summary>
    public static OwnThread Shared { get; } = new();

    /// <summary>Starts the thread. A test lets it fail.</summary>
    public Action<Thread> Start { get; init; } = static thread => thread.UnsafeStart();

    /// <summary>Whether the caller runs on this thread.</summary>
    public bool IsCurrent => Thread.CurrentThread == _thread;

    /// <summary>Changes when a timer fires.</summary>
    /// <param name="timer">The timer.</param>
    /// <param name="dueTime">The time until it fires; <see cref="Timeout.InfiniteTimeSpan"/> for never.</param>
    /// <param name="period">The time between further calls; zero or less for none.</param>
    /// <returns>False if the timer was disposed.</returns>
    public bool Set(OwnTimer timer, TimeSpan dueTime, TimeSpan period)
    {
        lock (_gate)
        {
            if (timer.IsDisposed)
                return false;
            _timers.Remove(timer);
            timer.Period = period;
            if (dueTime < TimeSpan.Zero)
                return true;
            timer.Due = After(Now(), dueTime);
            Add(timer);
            return true;
        }
    }

    /// <summary>Lets a timer fire once after a time, unless it is due sooner.</summary>
    public void Hasten(OwnTimer timer, TimeSpan dueTime)
    {
        lock (_gate)
        {
            if (timer.Index < 0 || timer.Due > After(Now(), dueTime))
                Set(timer, dueTime, Timeout.InfiniteTimeSpan);
        }
    }

    public void Remove(OwnTimer timer)
    {
        lock (_gate)
        {
            timer.End();
            _timers.Remove(timer);
        }
    }

    /// <summary>Waits until a running callback of the timer has ended, unless the caller is that callback.</summary>
    public void WaitFor(OwnTimer timer)
    {
        var spin = new SpinWait();
        while (_running == timer && !IsCurrent)
            spin.SpinOnce();
    }

    private static TimeSpan Now() => TimeProvider.System.GetElapsedTime(0);

    // The timer never fires if no clock reaches its time.
    private static TimeSpan After(TimeSpan now, TimeSpan time) =>
        time < TimeSpan.MaxValue - now ? now + time : TimeSpan.MaxValue;

    private void Add(OwnTimer timer)
    {
        if (_thread is null)
        {
            var thread = new Thread(Run) { IsBackground = true, Name = "Coordination" };
            Start(thread); // If the system allows no thread, this throws, and the next timer tries again.
            _thread = thread;
        }

        _timers.Add(timer);
        if (_timers.First == timer)
            Monitor.Pulse(_gate);
    }

    private void Run()
    {
        SharedThread.Mark();
        while (true)
        {
            OwnTimer due = Next();
            due.Fire();
            _running = null;
        }
    }

    /// <summary>Waits until a timer is due, and returns it.</summary>
    private OwnTimer Next()
    {
        lock (_gate)
        {
            while (true)
            {
                TimeSpan now = Now();
                if (_timers.First is not { } first)
                    Monitor.Wait(_gate);
                else if (first.Due > now)
                    Monitor.Wait(_gate, WholeMilliseconds(first.Due - now));
                else
                    return _running = Take(first, now);
            }
        }
    }

    private OwnTimer Take(OwnTimer due, TimeSpan now)
    {
        _timers.Remove(due);
        if (due.Period <= TimeSpan.Zero)
            return due;
        due.Due = After(now, due.Period);
        _timers.Add(due);
        return due;
    }

    // Rounds up, so that the thread does not wake too early.
    private static int WholeMilliseconds(TimeSpan time) =>
        (int)Math.Min(Math.Ceiling(time.TotalMilliseconds), int.MaxValue);
}
