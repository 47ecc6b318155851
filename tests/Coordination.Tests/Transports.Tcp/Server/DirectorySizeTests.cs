using Coordination.Transports.Tcp.Server.FourLetterWords;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class DirectorySizeTests
{
    private int _measurements;

    [Fact]
    public void Each_answer_has_a_new_size()
    {
        var size = new DirectorySize(() => ++_measurements, Timeout.InfiniteTimeSpan);

        Assert.Equal((1, 2), (size.Read(), size.Read()));
    }

    [Fact]
    public async Task While_the_disk_hangs_the_answers_have_the_last_size()
    {
        var hangs = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var over = new TaskCompletionSource();
        var size = new DirectorySize(Measure, Timeout.InfiniteTimeSpan);
        size.Read();
        Task<long> waiting = Task.Factory.StartNew(
            size.Read, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await hangs.Task;

        Assert.Equal((1, 1), (size.Read(), size.Read()));
        over.SetResult();
        Assert.Equal(2, await waiting);

        long Measure()
        {
            if (++_measurements == 2 && hangs.TrySetResult())
                over.Task.Wait(CancellationToken.None);
            return _measurements;
        }
    }
}
