using System.Collections.Concurrent;
using Coordination.Work;

namespace Coordination.Tests.Threads;

public sealed class SpareThreadsTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory, InlineData(true), InlineData(false)]
    public async Task Without_a_new_thread_an_item_goes_to_the_pool_only_if_that_has_one(bool poolHasThread)
    {
        int refusals = 2;
        var threads = new SpareThreads(TimeSpan.Zero)
        {
            Start = thread => (refusals-- > 0 ? throw new InsufficientMemoryException() : thread).Start(),
            PoolHasThread = () => poolHasThread,
        };
        var ranOnPool = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);

        threads.Post(new ActionWorkItem(() => ranOnPool.SetResult(Thread.CurrentThread.IsThreadPoolThread)));

        Assert.Equal(poolHasThread, await ranOnPool.Task);
    }

    [Fact]
    public void A_failed_start_is_repeated_while_all_threads_block()
    {
        int starts = 0;
        var threads = new SpareThreads(TimeSpan.Zero)
        {
            Start = thread => (++starts is 2 or 3 ? throw new InsufficientMemoryException() : thread).Start(),
        };

        Assert.Equal(2, RunTogether(threads, 2).Distinct().Count());
    }

    [Fact]
    public void No_item_waits_for_another()
    {
        const int Items = 50;
        using var together = new Barrier(Items + 1);

        for (int i = 0; i < Items; i++)
            WorkScheduler.ThreadPool.PostApart(new Item(() => together.SignalAndWait(Stop)));

        together.SignalAndWait(Stop); // All are at work at once.
    }

    [Fact]
    public void Items_do_not_run_on_the_pool()
    {
        using var isDone = new ManualResetEventSlim();
        bool isOfPool = true;

        WorkScheduler.ThreadPool.PostApart(new Item(() =>
        {
            isOfPool = Thread.CurrentThread.IsThreadPoolThread;
            isDone.Set();
        }));

        isDone.Wait(Stop);
        Assert.False(isOfPool);
    }

    [Fact]
    public void Steady_work_leaves_threads_of_a_burst_idle_so_that_they_can_end()
    {
        var spare = new SpareThreads(longestIdle: TimeSpan.FromSeconds(10));
        Thread[] burst = RunTogether(spare, 50);

        Thread[] steady = [.. Enumerable.Range(0, 1_000).SelectMany(_ => RunTogether(spare, 1))];

        // During the first items, threads of the burst may still become idle.
        Assert.NotEmpty(burst.Except(steady.Skip(500)));
    }

    [Fact]
    public void No_item_is_lost_while_idle_threads_end()
    {
        var spare = new SpareThreads(longestIdle: TimeSpan.Zero);

        for (int round = 0; round < 200; round++)
            Assert.Equal(3, RunTogether(spare, 3).Distinct().Count());
    }

    [Fact]
    public void With_a_limit_items_wait_for_a_few_shared_threads()
    {
        const int Items = 1_000;
        var spare = new SpareThreads(longestIdle: Timeout.InfiniteTimeSpan) { Most = 2 };
        ConcurrentQueue<(Thread Thread, bool IsShared)> runs = [];
        var begun = new SemaphoreSlim(0);
        var mayEnd = new ManualResetEventSlim();
        var left = new CountdownEvent(Items);
        var item = new Item(() =>
        {
            begun.Release();
            mayEnd.Wait(CancellationToken.None);
            runs.Enqueue((Thread.CurrentThread, SharedThread.IsCurrent));
            left.Signal();
        });

        for (int i = 0; i < Items; i++)
            spare.Post(item);
        begun.Wait(Stop);
        begun.Wait(Stop);
        mayEnd.Set();
        left.Wait(Stop);

        Assert.Equal(2, runs.Distinct().Count());
        Assert.All(runs, static run => Assert.True(run.IsShared));
    }

    /// <summary>Runs items that wait for each other, and returns their threads.</summary>
    private static Thread[] RunTogether(SpareThreads spare, int items)
    {
        ConcurrentQueue<Thread> threads = [];
        var together = new Barrier(items + 1); // Not disposed: the items may leave it after this thread.
        for (int i = 0; i < items; i++)
        {
            spare.Post(new Item(() =>
            {
                threads.Enqueue(Thread.CurrentThread);
                together.SignalAndWait(CancellationToken.None);
            }));
        }

        together.SignalAndWait(Stop);
        return [.. threads];
    }

    private sealed class Item(Action action) : IThreadPoolWorkItem
    {
        public void Execute() => action();
    }
}
