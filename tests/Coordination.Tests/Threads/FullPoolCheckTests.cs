using Coordination.Recipes.VirtualIp.Tracking;

namespace Coordination.Tests.Threads;

/// <summary>A process whose thread pool is full cannot serve, so it must not keep a virtual IP.</summary>
public sealed class FullPoolCheckTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_check_that_needs_a_thread_of_a_full_pool_fails()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is null)
            await OwnProcess.RunAsync([""], Stop);
        else
            CheckInFullPool();
    }

    /// <summary>Without a pause, a step often ends while the loop only begins to wait for it.</summary>
    [Fact]
    public async Task Checks_go_on_in_a_full_pool_however_quickly_they_follow_each_other()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is null)
            await OwnProcess.RunAsync([""], Stop);
        else
            RepeatInFullPool();
    }

    private static void RepeatInFullPool()
    {
        var check = new DelegateCheck("web", _ => ValueTask.FromResult(true)) { Interval = TimeSpan.Zero };
        using var full = new FullPool();
        CountdownEvent[] loops = [.. Enumerable.Range(0, 20).Select(_ => new CountdownEvent(2_000))];
        using var end = new CancellationTokenSource();

        foreach (CountdownEvent left in loops)
        {
            var loop = new CheckLoop(check, TimeProvider.System, status => _ = left.IsSet || left.Signal());
            _ = loop.RunAsync(end.Token);
        }

        Array.ForEach(loops, left => left.Wait(Stop));

        Assert.True(full.IsFull);
        end.Cancel();
    }

    private static void CheckInFullPool()
    {
        var check = new DelegateCheck("web", async _ =>
        {
            await Task.Yield();
            return true;
        })
        {
            Interval = TimeSpan.FromMilliseconds(10),
            Timeout = TimeSpan.FromMilliseconds(200),
        };
        var up = new ManualResetEventSlim(); // Not disposed, like the other one: the loop may be late.
        var down = new ManualResetEventSlim();
        using var end = new CancellationTokenSource();
        var loop = new CheckLoop(check, TimeProvider.System, status => (status.IsUp == true ? up : down).Set());
        _ = loop.RunAsync(end.Token);
        up.Wait(Stop);

        using var full = new FullPool();
        down.Reset();
        down.Wait(Stop);

        Assert.True(full.IsFull);
        end.Cancel();
    }
}
