namespace Coordination.Work;

/// <summary>Delays that a simulation controls.</summary>
public static class TimeProviderExtensions
{
    /// <summary>The limit of timers in .NET is 49 days.</summary>
    internal static readonly TimeSpan LongestTimer = TimeSpan.FromDays(49);

    /// <summary>
    /// Waits for a time of any length. The caller continues in an item of the <see cref="IWorkScheduler"/>, even after
    /// a cancellation. <see cref="System.Threading.Tasks.Task.Delay(TimeSpan, TimeProvider, CancellationToken)"/> does
    /// not guarantee that.
    /// </summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static async ValueTask DelayAsync(this TimeProvider timeProvider, TimeSpan time,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(timeProvider);
        cancellationToken.ThrowIfCancellationRequested();
        for (; time > LongestTimer; time -= LongestTimer)
            await DelayAsync(timeProvider, LongestTimer, cancellationToken).ConfigureAwait(false);

        var due = new Completion<bool>(WorkScheduler.For(timeProvider));
        ITimer timer = timeProvider.CreateOwnTimer(
            // Not null: it is the state passed in.
            static state => ((Completion<bool>)state!).TrySetResult(true), due, time, Timeout.InfiniteTimeSpan);
        await using (timer.ConfigureAwait(false))
        {
            due.CancelWith(cancellationToken);
            await due.Task.ConfigureAwait(false);
        }
    }
}
