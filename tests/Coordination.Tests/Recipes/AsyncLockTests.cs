using Coordination.Recipes.Internal;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

public sealed class AsyncLockTests
{
    [Fact]
    public void Callers_that_give_up_do_not_pile_up_while_the_lock_is_held()
    {
        var clock = new ManualClock();
        var turns = new AsyncLock(clock);
        Assert.True(turns.EnterAsync(default).AsTask().IsCompletedSuccessfully);
        for (int i = 0; i < 100; i++)
        {
            using var patience = new CancellationTokenSource();
            _ = turns.EnterAsync(patience.Token).AsTask();
            patience.Cancel();
        }

        clock.RunPosted();
        Task first = turns.EnterAsync(default).AsTask();
        Task second = turns.EnterAsync(default).AsTask();
        Assert.Equal(2, turns.WaitingCount);

        turns.Leave();
        clock.RunPosted();
        Assert.Equal((true, false), (first.IsCompletedSuccessfully, second.IsCompleted));
    }

    [Fact]
    public void Callers_that_give_up_do_not_pile_up_behind_one_that_waits()
    {
        var clock = new ManualClock();
        var turns = new AsyncLock(clock);
        Assert.True(turns.EnterAsync(default).AsTask().IsCompletedSuccessfully);
        _ = turns.EnterAsync(default).AsTask();

        for (int i = 0; i < 100; i++)
        {
            using var patience = new CancellationTokenSource();
            _ = turns.EnterAsync(patience.Token).AsTask();
            patience.Cancel();
            clock.RunPosted();
        }

        Assert.Equal(1, turns.WaitingCount);
    }

    [Fact]
    public void A_caller_that_has_just_given_up_is_passed_over()
    {
        var clock = new ManualClock();
        var turns = new AsyncLock(clock);
        using var patience = new CancellationTokenSource();
        Assert.True(turns.EnterAsync(default).AsTask().IsCompletedSuccessfully);
        Task first = turns.EnterAsync(patience.Token).AsTask();
        Task second = turns.EnterAsync(default).AsTask();

        patience.Cancel();
        turns.Leave();
        clock.RunPosted();

        Assert.Equal((true, true), (first.IsCanceled, second.IsCompletedSuccessfully));
    }
}
