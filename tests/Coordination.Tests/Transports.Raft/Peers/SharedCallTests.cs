using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class SharedCallTests
{
    private int _calls;

    [Fact]
    public void A_function_that_hangs_is_named_and_is_called_once_and_its_late_result_counts()
    {
        using var released = new ManualResetEventSlim();
        var shared = new SharedCall<int>("Fetch", Fetch, patience: TimeSpan.Zero);

        for (int i = 0; i < 100; i++)
            Assert.Equal("Fetch has not returned.", Assert.Throws<TimeoutException>(() => shared.Invoke()).Message);
        released.Set();

        int result = 0;
        SpinWait.SpinUntil(() => Record.Exception(() => result = shared.Invoke()) is null);
        Assert.Equal((1, 1), (result, _calls));

        int Fetch()
        {
            released.Wait(TestContext.Current.CancellationToken);
            return Interlocked.Increment(ref _calls);
        }
    }

    [Fact]
    public void Neither_a_result_nor_an_exception_is_used_twice()
    {
        var shared = new SharedCall<int>(
            "Fetch", () => ++_calls == 2 ? throw new IOException() : _calls, Timeout.InfiniteTimeSpan);

        Assert.Equal(1, shared.Invoke());
        Assert.Throws<IOException>(() => shared.Invoke());
        Assert.Equal(3, shared.Invoke());
    }
}
