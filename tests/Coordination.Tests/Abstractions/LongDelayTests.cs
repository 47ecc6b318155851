using Coordination.Tests.Client.Scripted;
using Coordination.Work;

namespace Coordination.Tests.Abstractions;

public sealed class LongDelayTests
{
    [Fact]
    public void A_delay_may_be_longer_than_a_timer_can_wait()
    {
        var clock = new ManualClock();
        ValueTask waiting = clock.DelayAsync(TimeSpan.FromDays(100), TestContext.Current.CancellationToken);

        clock.Pass(TimeSpan.FromDays(49));
        clock.Pass(TimeSpan.FromDays(49));
        Assert.False(waiting.IsCompleted);
        clock.Pass(TimeSpan.FromDays(2));

        Assert.True(waiting.IsCompletedSuccessfully);
    }

    [Fact]
    public void A_time_out_may_be_longer_than_a_timer_can_wait()
    {
        var clock = new ManualClock();
        using CancellationTokenSource late = clock.CancelledAfter(TimeSpan.FromDays(100));

        clock.Pass(TimeSpan.FromDays(49));
        clock.Pass(TimeSpan.FromDays(49));
        Assert.False(late.IsCancellationRequested);
        clock.Pass(TimeSpan.FromDays(2));

        Assert.True(late.IsCancellationRequested);
    }

    [Fact]
    public void A_timer_may_be_set_for_a_time_that_no_clock_will_show()
    {
        using ITimer timer = TimeProvider.System.CreateOwnTimer(
            _ => { }, null, TimeSpan.MaxValue, Timeout.InfiniteTimeSpan);

        Assert.True(timer.Change(TimeSpan.MaxValue, TimeSpan.MaxValue));
    }
}
