using System.Threading.Channels;
using Coordination.Tests.Samples.Commands;

namespace Coordination.Interop.Tests.Containers;

/// <summary>The real clock, except that the test decides when the timers of one length are due.</summary>
internal sealed class HeldTicks(TimeSpan length) : TimeProvider
{
    private readonly Channel<Action> _held = Channel.CreateUnbounded<Action>();

    /// <summary>Waits for the next such timer. Returns the action that makes it due.</summary>
    public Task<Action> NextAsync() => RecipeEvents.PatientlyAsync(late => _held.Reader.ReadAsync(late).AsTask());

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (dueTime != length)
            return base.CreateTimer(callback, state, dueTime, period);
        _held.Writer.TryWrite(() => callback(state));
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }
}
