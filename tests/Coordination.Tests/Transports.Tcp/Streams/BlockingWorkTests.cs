using Coordination.Transports.Tcp.Streams;

namespace Coordination.Tests.Transports.Tcp.Streams;

public sealed class BlockingWorkTests
{
    [Fact]
    public async Task The_caller_continues_on_the_thread_of_the_work_however_soon_it_ends()
    {
        for (int i = 0; i < 10_000; i++)
            Assert.True(await ContinuesThereAsync());
    }

    [Fact]
    public Task The_caller_gets_the_exception_of_the_work() =>
        Assert.ThrowsAsync<IOException>(() => BlockingWork.RunAsync(static () => throw new IOException()).AsTask());

    private static async Task<bool> ContinuesThereAsync()
    {
        Thread? worker = null;
        await BlockingWork.RunAsync(() => worker = Thread.CurrentThread).ConfigureAwait(false);
        return worker == Thread.CurrentThread && !worker.IsThreadPoolThread;
    }
}
