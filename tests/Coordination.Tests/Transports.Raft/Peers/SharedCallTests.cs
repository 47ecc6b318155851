using Coordination.Transports.Raft.Peers;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class SharedCallTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly TaskCompletionSource _over = new();
    private readonly TaskCompletionSource _allHang = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _calls;

    public void Dispose() => _over.SetResult();

    [Fact]
    public async Task A_function_that_hangs_is_named_and_is_called_ever_more_seldom_until_it_answers()
    {
        var shared = new SharedCall<int>("Fetch", () => HangFor(calls: 7), Patience, _time);

        // The calls begin after 0, 1, 3, 7, 15, 31 and 63 times the patience.
        for (int i = 0; i < 127; i++, _time.Advance(Patience))
            Assert.Equal("Fetch has not returned.", Assert.Throws<TimeoutException>(() => shared.Invoke()).Message);
        await _allHang.Task.WaitAsync(TestContext.Current.CancellationToken);

        int result = 0;
        while (Record.Exception(() => result = shared.Invoke()) is TimeoutException)
            TestContext.Current.CancellationToken.ThrowIfCancellationRequested();
        Assert.Equal(8, result);
    }

    [Fact]
    public void Neither_a_result_nor_an_exception_is_used_twice()
    {
        var shared = new SharedCall<int>(
            "Fetch", () => ++_calls == 2 ? throw new IOException() : _calls, TimeSpan.FromHours(1), _time);

        Assert.Equal(1, shared.Invoke());
        Assert.Throws<IOException>(() => shared.Invoke());
        Assert.Equal(3, shared.Invoke());
    }

    private int HangFor(int calls)
    {
        int call = Interlocked.Increment(ref _calls);
        if (call == calls)
            _allHang.SetResult();
        if (call <= calls)
            _over.Task.Wait(CancellationToken.None);
        return call;
    }
}
