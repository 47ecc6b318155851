using System.Runtime.CompilerServices;
using Coordination.Work;
using FsCheck.Xunit;

namespace Coordination.Tests.Threads;

public sealed class OwnTimerTests
{
    private static readonly TimeSpan Never = Timeout.InfiniteTimeSpan;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Property]
    public bool Timers_leave_the_heap_by_their_time_whichever_were_given_up((byte Due, bool IsGivenUp)[] all)
    {
        var heap = new TimerHeap();
        (OwnTimer Timer, bool IsGivenUp)[] timers = [.. all.Select(one => (Due(one.Due), one.IsGivenUp))];
        foreach ((OwnTimer timer, bool _) in timers)
            heap.Add(timer);
        foreach ((OwnTimer timer, bool _) in timers.Where(static one => one.IsGivenUp))
            heap.Remove(timer);

        var left = new List<OwnTimer>();
        while (heap.First is { } first)
        {
            left.Add(first);
            heap.Remove(first);
        }

        return left.Select(static timer => timer.Due).SequenceEqual(
            all.Where(static one => !one.IsGivenUp).Select(static one => TimeSpan.FromSeconds(one.Due)).Order());
    }

    [Fact]
    public void A_period_goes_on_until_the_timer_is_disposed()
    {
        var times = new CountdownEvent(3);
        using ITimer timer = TimeProvider.System.CreateOwnTimer(
            _ => SignalOnce(times), null, TimeSpan.Zero, TimeSpan.FromMilliseconds(1));

        times.Wait(Stop);
        timer.Dispose();

        Assert.False(timer.Change(TimeSpan.Zero, Never));
    }

    [Fact]
    public async Task Disposing_waits_for_a_callback_that_runs()
    {
        var order = new List<string>();
        using var runs = new ManualResetEventSlim();
        ITimer timer = TimeProvider.System.CreateOwnTimer(
            _ =>
            {
                runs.Set();
                Thread.SpinWait(10_000);
                order.Add("callback");
            },
            null, TimeSpan.Zero, Never);

        runs.Wait(Stop);
        await timer.DisposeAsync();
        order.Add("disposed");

        Assert.Equal(["callback", "disposed"], order);
    }

    [Fact]
    public async Task A_slow_callback_on_another_thread_delays_no_other_timer()
    {
        using var runs = new ManualResetEventSlim();
        using var goesOn = new ManualResetEventSlim();
        using var told = new ManualResetEventSlim();
        ITimer slow = TimeProvider.System.CreateOwnTimer(
            _ =>
            {
                runs.Set();
                goesOn.Wait();
            },
            null, TimeSpan.Zero, Never, new OwnThread());
        runs.Wait(Stop);

        ITimer other = TimeProvider.System.CreateOwnTimer(_ => told.Set(), null, TimeSpan.Zero, Never);
        told.Wait(Stop);

        Assert.True(told.IsSet);
        goesOn.Set();
        await slow.DisposeAsync();
        await other.DisposeAsync();
    }

    [Fact]
    public void A_source_is_cancelled_after_its_time()
    {
        using var told = new ManualResetEventSlim();
        using CancellationTokenSource late = TimeProvider.System.CancelledAfter(TimeSpan.FromMilliseconds(1));
        using CancellationTokenRegistration registration = late.Token.Register(told.Set);

        told.Wait(Stop);

        Assert.True(late.IsCancellationRequested);
    }

    [Fact]
    public void A_disposed_timer_keeps_nothing_of_its_owner()
    {
        (ITimer timer, WeakReference owner) = MakeOwned();

        timer.Dispose();
        GC.Collect();

        Assert.False(owner.IsAlive);
        GC.KeepAlive(timer); // As the stack of its thread does.
    }

    [Fact]
    public void Hastening_never_puts_a_timer_off()
    {
        using OwnTimer timer = Due(0);
        OwnThread.Shared.Hasten(timer, TimeSpan.FromHours(2));
        TimeSpan first = timer.Due;

        OwnThread.Shared.Hasten(timer, TimeSpan.FromHours(3));
        Assert.Equal(first, timer.Due);
        OwnThread.Shared.Hasten(timer, TimeSpan.FromHours(1));

        Assert.InRange(timer.Due, TimeSpan.FromHours(1), first - TimeSpan.FromTicks(1));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static (ITimer Timer, WeakReference Owner) MakeOwned()
    {
        var owner = new List<object?>();
        return (new OwnTimer(OwnThread.Shared, owner.Add, owner), new WeakReference(owner));
    }

    private static void SignalOnce(CountdownEvent times)
    {
        if (!times.IsSet)
            times.Signal();
    }

    private static OwnTimer Due(int seconds) =>
        new(OwnThread.Shared, static _ => { }, null) { Due = TimeSpan.FromSeconds(seconds) };
}
