namespace Coordination.Work;

/// <summary>A timer whose callback runs on the <see cref="OwnThread"/>.</summary>
internal sealed class OwnTimer(OwnThread thread, TimerCallback callback, object? state) : ITimer
{
    private volatile TimerCallback? _callback = callback;
    private volatile object? _state = state;

    /// <summary>When the timer fires, by the clock of the thread. Protected by the lock of the thread.</summary>
    public TimeSpan Due { get; set; }

    /// <summary>The time between further calls; zero or less for none. Protected by the lock of the thread.</summary>
    public TimeSpan Period { get; set; }

    /// <summary>
    /// The place in the <see cref="TimerHeap"/>; −1 if the timer is not set. Protected by the lock of the thread.
    /// </summary>
    public int Index { get; set; } = -1;

    /// <summary>Whether the timer was disposed. It changes inside the lock of the thread.</summary>
    public bool IsDisposed => _callback is null;

    public void Fire()
    {
        object? argument = _state; // First, as it is cleared last.
        _callback?.Invoke(argument);
    }

    /// <summary>
    /// Marks the timer as disposed, and forgets its owner. The stack of the waiting thread may refer to the timer for
    /// ever, and the owner can be a whole ensemble.
    /// </summary>
    public void End()
    {
        _callback = null;
        _state = null;
    }

    public bool Change(TimeSpan dueTime, TimeSpan period) => thread.Set(this, dueTime, period);

    public void Dispose() => thread.Remove(this);

    /// <summary>Waits until a running callback has ended.</summary>
    public ValueTask DisposeAsync()
    {
        thread.Remove(this);
        thread.WaitFor(this);
        return default;
    }
}
