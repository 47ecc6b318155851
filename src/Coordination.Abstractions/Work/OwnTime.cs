namespace Coordination.Work;

/// <summary>Timers that do not depend on the application's thread pool.</summary>
internal static class OwnTime
{
    /// <summary>Whether a clock shows real time. The clocks of simulators and tests do not.</summary>
    public static bool IsReal(this TimeProvider clock) => clock == TimeProvider.System || clock is ISystemTime;

    /// <summary>
    /// Like <see cref="TimeProvider.CreateTimer"/>, but on real time the callback runs on an <see cref="OwnThread"/>.
    /// It must be short and must not run code of the application.
    /// </summary>
    /// <param name="clock">The clock.</param>
    /// <param name="callback">The callback.</param>
    /// <param name="state">Its argument.</param>
    /// <param name="dueTime">The time until it is called.</param>
    /// <param name="period">The time between further calls.</param>
    /// <param name="thread">The thread; null for the one that all clients share.</param>
    public static ITimer CreateOwnTimer(
        this TimeProvider clock, TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period,
        OwnThread? thread = null)
    {
        if (!clock.IsReal())
            return clock.CreateTimer(callback, state, dueTime, period);
        var timer = new OwnTimer(thread ?? OwnThread.Shared, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>
    /// Creates a source that is cancelled after a time of any length. Only code of the library may register on its
    /// token.
    /// </summary>
    public static CancellationTokenSource CancelledAfter(this TimeProvider clock, TimeSpan time)
    {
        if ((!clock.IsReal() && time <= TimeProviderExtensions.LongestTimer) || time == Timeout.InfiniteTimeSpan)
            return new CancellationTokenSource(time, clock);
        return new TimedSource(clock, time);
    }

    private sealed class TimedSource : CancellationTokenSource
    {
        private readonly ITimer _timer;
        private TimeSpan _left;

        public TimedSource(TimeProvider clock, TimeSpan time)
        {
            _left = time;
            _timer = clock.CreateOwnTimer(
                static state => ((TimedSource)state!).EndStep(), // Not null: it is the state passed in.
                this, TakeStep(), Timeout.InfiniteTimeSpan);
        }

        protected override void Dispose(bool disposing)
        {
            _timer.Dispose();
            base.Dispose(disposing);
        }

        private TimeSpan TakeStep()
        {
            TimeSpan step = _left < TimeProviderExtensions.LongestTimer ? _left : TimeProviderExtensions.LongestTimer;
            _left -= step;
            return step;
        }

        private void EndStep()
        {
            try
            {
                if (_left > TimeSpan.Zero)
                    _timer.Change(TakeStep(), Timeout.InfiniteTimeSpan);
                else
                    Cancel();
            }
            catch (ObjectDisposedException)
            {
                // It was disposed while the timer fired.
            }
        }
    }
}
