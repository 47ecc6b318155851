using Coordination.Work;

namespace Coordination.Testing;

/// <summary>An action that runs once, after a time, as an item of the clock's scheduler.</summary>
internal sealed class DelayedWork(TimeProvider timeProvider, Action action) : IThreadPoolWorkItem
{
    private ITimer? _timer; // Held here so that it is not collected before it fires.
    private TimeSpan _left;

    public void Start(TimeSpan after)
    {
        if (timeProvider is SimulatedTimeProvider simulated)
        {
            simulated.Post(this, after);
            return;
        }

        TimeSpan step = after < TimeProviderExtensions.LongestTimer ? after : TimeProviderExtensions.LongestTimer;
        _left = after - step;
        _timer = timeProvider.CreateTimer(
            static state => ((DelayedWork)state!).Fire(), this, step, Timeout.InfiniteTimeSpan); // Not null: this.
    }

    public void Execute() => action();

    private void Fire()
    {
        _timer?.Dispose();
        if (_left > TimeSpan.Zero)
            Start(_left);
        else
            WorkScheduler.For(timeProvider).Post(this);
    }
}
