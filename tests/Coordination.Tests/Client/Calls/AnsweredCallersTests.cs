using Coordination.Calls;
using Coordination.Work;

namespace Coordination.Tests.Client.Calls;

public sealed class AnsweredCallersTests
{
    private readonly Pool _pool = new();
    private readonly List<int> _continued = [];
    private readonly AnsweredCallers _callers;

    public AnsweredCallersTests() => _callers = new AnsweredCallers(_pool);

    [Fact]
    public void One_item_continues_all_callers_in_order()
    {
        Answer(1, 2, 3);

        Assert.Single(_pool);
        _pool.RunOne();

        Assert.Equal([1, 2, 3], _continued);
    }

    [Fact]
    public void A_lone_caller_costs_one_item()
    {
        Answer(1);

        _pool.RunOne();

        Assert.Empty(_pool);
    }

    [Fact]
    public void Other_threads_continue_the_callers_behind_slow_ones()
    {
        _callers.Post(() => WaitForAnotherThread(then: 1));
        _callers.Post(() => WaitForAnotherThread(then: 2));
        Answer(3);

        _pool.RunOne();

        Assert.Equal([3, 2, 1], _continued);
    }

    [Fact]
    public void Another_thread_continues_a_caller_that_is_answered_while_one_is_slow()
    {
        _callers.Post(() =>
        {
            Answer(2);
            WaitForAnotherThread(then: 1);
        });

        _pool.RunOne();

        Assert.Equal([2, 1], _continued);
    }

    [Fact]
    public void Many_callers_leave_other_items_their_turn()
    {
        int[] all = [.. Enumerable.Range(1, 1_000)];
        Answer(all);
        _pool.Post(() => _continued.Add(0));

        while (_pool.Count > 0)
            _pool.RunOne();

        Assert.InRange(_continued.IndexOf(0), 1, 100);
        Assert.Equal(all, _continued.Where(caller => caller != 0));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_caller_does_not_see_the_context_that_another_has_left(bool isLocalValue)
    {
        var local = new AsyncLocal<int>();
        _callers.Post(isLocalValue
            ? () => local.Value = 7
            : () => SynchronizationContext.SetSynchronizationContext(new()));
        _callers.Post(() => _continued.Add(local.Value));

        _pool.RunOne();
        Assert.Empty(_continued);
        _pool.RunOne();

        Assert.Equal([0], _continued);
    }

    private void Answer(params int[] callers)
    {
        foreach (int caller in callers)
            _callers.Post(() => _continued.Add(caller));
    }

    private void WaitForAnotherThread(int then)
    {
        _pool.RunOne();
        _continued.Add(then);
    }

    private sealed class Pool : Queue<IThreadPoolWorkItem>, IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item) => Enqueue(item);

        // Like the thread pool, it restores both contexts afterwards.
        public void RunOne() => ExecutionContext.Run(
            ExecutionContext.Capture()!, _ => Dequeue().Execute(), null); // Not null: the flow is not suppressed.
    }
}
