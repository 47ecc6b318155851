using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Coordination.Testing.UserCode;

/// <summary>Cancellations after a time, or on another thread.</summary>
[StackTraceHidden, ReplacesCalls(typeof(CancellationTokenSource))]
internal static class CancellationCalls
{
    private static readonly ConditionalWeakTable<CancellationTokenSource, ITimer> Timers = new();

    public static CancellationTokenSource New(TimeSpan delay)
    {
        if (Running.Process is null || delay <= TimeSpan.Zero)
            return new(delay);

        // .NET cannot reset a source that has the timer of another clock.
        var source = new CancellationTokenSource();
        CancelAfter(source, delay);
        return source;
    }

    public static CancellationTokenSource New(int millisecondsDelay) =>
        New(TimeSpan.FromMilliseconds(millisecondsDelay));

    public static void CancelAfter(CancellationTokenSource self, int millisecondsDelay) =>
        CancelAfter(self, TimeSpan.FromMilliseconds(millisecondsDelay));

    public static void CancelAfter(CancellationTokenSource self, TimeSpan delay)
    {
        if (Running.Process is not { } process)
        {
            self.CancelAfter(delay);
            return;
        }

        // Stops the timer of the constructor, and throws if the source is disposed.
        self.CancelAfter(Timeout.InfiniteTimeSpan);
        if (Timers.TryGetValue(self, out ITimer? timer))
            timer.Change(delay, Timeout.InfiniteTimeSpan);
        else
            Timers.Add(self, process.Clock.CreateTimer(Cancel, self, delay, Timeout.InfiniteTimeSpan));
    }

    public static bool TryReset(CancellationTokenSource self)
    {
        if (Timers.TryGetValue(self, out ITimer? timer))
            timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        return self.TryReset();
    }

    // .NET promises that the token is cancelled when the call returns. Only its callbacks may run later.
    public static Task CancelAsync(CancellationTokenSource self)
    {
        if (Running.Process is null)
            return self.CancelAsync();
        try
        {
            self.Cancel();
            return Task.CompletedTask;
        }
        catch (AggregateException failures)
        {
            return Task.FromException(failures);
        }
    }

    private static void Cancel(object? source)
    {
        try
        {
            ((CancellationTokenSource)source!).Cancel(); // Not null: it is the state passed in.
        }
        catch (ObjectDisposedException)
        {
            // The code needs it no more.
        }
    }
}
