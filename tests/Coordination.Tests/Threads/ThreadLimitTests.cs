using Coordination.Work;

namespace Coordination.Tests.Threads;

/// <summary>The process may start no more threads, as in a container with a limit of processes.</summary>
public sealed class ThreadLimitTests
{
    private int _left;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Timers_fire_after_the_first_one_has_got_no_thread()
    {
        var fired = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = new OwnTimer(new OwnThread { Start = Start }, _ => fired.SetResult(), state: null);
        Assert.ThrowsAny<OutOfMemoryException>(() => timer.Change(TimeSpan.Zero, TimeSpan.Zero));

        _left = 1;
        timer.Change(TimeSpan.Zero, TimeSpan.Zero);

        await fired.Task.WaitAsync(Stop);
    }

    private void Start(Thread thread)
    {
        if (_left-- <= 0)
            throw new InsufficientMemoryException(); // .NET throws its base class.
        thread.UnsafeStart();
    }
}
