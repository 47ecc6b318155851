using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>Mistakes in tests and in background work neither pass nor fail without a word about their cause.</summary>
public sealed class BackgroundFailureTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly SimulationOptions Short = new() { PageFolder = "", VirtualTimeLimit = 60 * Second };

    [Fact]
    public async Task An_assertion_in_the_work_of_a_leader_fails_the_run()
    {
        SimulationFailedException failed = await FailAsync(process => LeadAsync(process, () => Assert.Fail("Wrong.")));

        Assert.Equal("Process 'a' threw FailException: Wrong.", failed.Reason);
    }

    [Fact]
    public async Task An_assertion_of_a_leader_that_cannot_resign_fails_the_run()
    {
        SimulationFailedException failed = await FailAsync(process => LeadAsync(process, () =>
        {
            process.Simulation.Partition(process);
            Assert.Fail("Wrong.");
        }, then: process.Crash));

        Assert.Equal("Process 'a' threw FailException: Wrong.", failed.Reason);
    }

    [Fact]
    public async Task An_assertion_in_a_callback_of_a_lease_fails_the_run()
    {
        SimulationFailedException failed = await FailAsync(async process =>
        {
            await using LockLease mine = await process.Client.Lock("/x").AcquireAsync();
            mine.Lost.Register(() => Assert.Fail("Wrong."));
            process.Transport.ExpireSession();
            await process.TimeProvider.DelayAsync(30 * Second);
        });

        Assert.Equal("Process 'a' threw FailException: Wrong.", failed.Reason);
    }

    [Fact]
    public async Task Another_exception_of_a_leader_is_only_told()
    {
        SimulationFailedException failed = await FailAsync(async process =>
        {
            await LeadAsync(process, () => throw new ExpiredAssertionException());
            throw new InvalidOperationException("Nothing was done.");
        });

        Assert.EndsWith("Nothing was done.", failed.Reason);
        Assert.Contains("logs ExpiredAssertionException of its background work: Too old.", failed.Message);
    }

    [Fact]
    public async Task A_deadlock_tells_who_waits_for_whom()
    {
        SimulationFailedException failed = await FailAsync(
            process => TakeBothAsync(process, "/x", "/y"), process => TakeBothAsync(process, "/y", "/x"));

        Assert.Matches(@"a +waits for /y, which b holds", failed.Message);
        Assert.Matches(@"b +waits for /x, which a holds", failed.Message);
        Assert.DoesNotMatch(@"a +waits for /x", failed.Message);
    }

    [Fact]
    public async Task A_body_that_never_ends_is_told_of_waits_in_real_time()
    {
        SimulationFailedException failed = await FailAsync(_ => new TaskCompletionSource().Task);

        Assert.Contains("Without SimulateUserCode", failed.Reason);
    }

    [Fact]
    public async Task A_blocked_thread_is_told_with_its_process_and_the_last_events()
    {
        TestScale.SkipIfQuick();
        var never = new TaskCompletionSource();
        var options = new SimulationOptions { RealTimeLimit = 2 * Second };
        SimulationFailedException failed;
        int tries = 0;

        // On a busy machine the time can pass in an earlier item.
        do
        {
            failed = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.RunAsync(1, simulation =>
                simulation.Spawn("a", process =>
                {
                    process.Log("begins its loop");
                    never.Task.Wait();
                    return Task.CompletedTask;
                }).Ended, options));
        }
        while (!failed.Message.Contains("begins its loop", StringComparison.Ordinal) && ++tries < 10);
        never.SetResult();

        Assert.Contains("It belongs to 'a'", failed.Reason);
        Assert.Contains("begins its loop", failed.Message);
    }

    [Fact]
    public async Task A_sweep_whose_test_does_not_wait_for_its_processes_fails()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.SweepAsync(3, simulation =>
        {
            simulation.InMemory();
            simulation.Spawn("a", _ => throw new InvalidOperationException("It never runs."));
            simulation.Check.ZooKeeperOrder();
            return Task.CompletedTask;
        }));

        Assert.Contains("RunUntilQuietAsync", failed.Reason);
    }

    private static async Task LeadAsync(SimulatedProcess process, Action work, Action? then = null)
    {
        using var stop = new CancellationTokenSource();
        Task campaign = process.Client.Election("/e").RunAsLeaderAsync(
            (_, _) =>
            {
                work();
                return Task.CompletedTask;
            },
            stop.Token);
        await process.TimeProvider.DelayAsync(5 * Second);
        (then ?? stop.Cancel)();
        await campaign.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static async Task TakeBothAsync(SimulatedProcess process, ZPath first, ZPath second)
    {
        await using LockLease one = await process.Client.Lock(first).AcquireAsync();
        await process.TimeProvider.DelayAsync(Second);
        await using LockLease other = await process.Client.Lock(second).AcquireAsync();
    }

    // The bodies run as the processes a, b and so on.
    private static Task<SimulationFailedException> FailAsync(params Func<SimulatedProcess, Task>[] bodies) =>
        Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.RunAsync(
            1,
            simulation =>
            {
                simulation.InMemory();
                foreach ((int index, Func<SimulatedProcess, Task> body) in bodies.Index())
                    simulation.Spawn($"{(char)('a' + index)}", body);
                return simulation.RunUntilQuietAsync();
            },
            Short));

    // An error of the application, though its name is like those of test frameworks.
    private sealed class ExpiredAssertionException() : Exception("Too old.");
}
