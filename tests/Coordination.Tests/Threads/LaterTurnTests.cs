using Coordination.Work;

namespace Coordination.Tests.Threads;

public sealed class LaterTurnTests
{
    [Fact]
    public async Task The_code_leaves_the_caller_even_if_the_other_thread_is_the_faster()
    {
        int caller = Environment.CurrentManagedThreadId;

        Assert.NotEqual(caller, await ThreadAfterTurnAsync());

        static async Task<int> ThreadAfterTurnAsync()
        {
            await new LaterTurn(new FasterThread());
            return Environment.CurrentManagedThreadId;
        }
    }

    private sealed class FasterThread : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item)
        {
            var thread = new Thread(item.Execute);
            thread.Start();
            thread.Join();
        }
    }
}
