using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>Once the faults have ended, work goes on within a bound, or the run fails.</summary>
public sealed class RecoveryTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public Task Work_under_a_lock_goes_on_after_every_fault() => Simulation.SweepAsync(20, async simulation =>
    {
        simulation.InMemory(Faults.Harsh);
        foreach (string name in (string[])["a", "b", "c"])
            simulation.Spawn(name, TakeTurnsAsync);
        await simulation.TimeProvider.DelayAsync(10 * Second);

        await simulation.RunUntilRecoveredAsync(within: 5 * Minute);

        Assert.True(simulation.IsQuiet);
    });

    [Fact]
    public async Task A_process_that_waits_for_nothing_is_named()
    {
        SimulationFailedException failure = await Assert.ThrowsAsync<SimulationFailedException>(() =>
            Simulation.RunAsync(1, async simulation =>
            {
                simulation.Spawn("sleeper", process => new Completion<bool>(process.TimeProvider).Task.AsTask());
                await simulation.RunUntilRecoveredAsync(within: Minute);
            }));

        Assert.IsType<CheckFailedException>(failure.InnerException);
        Assert.Contains("00:01:00 later the work has not gone on: the body of 'sleeper'", failure.Reason);
    }

    [Fact]
    public Task A_body_that_never_ends_recovers_by_what_it_does() => Simulation.RunAsync(1, async simulation =>
    {
        int beats = 0;
        SimulatedProcess beating = simulation.Spawn("a", async process =>
        {
            while (true)
            {
                await process.TimeProvider.DelayAsync(Second);
                beats++;
            }
        });
        beating.Pause(5 * Minute);

        await simulation.RunUntilRecoveredAsync(within: 2 * Second, () => beats > 0);

        Assert.InRange(simulation.Elapsed, 5 * Minute, (5 * Minute) + (2 * Second));
    });

    [Fact]
    public async Task An_endless_pause_does_not_extend_the_time_to_recover()
    {
        SimulationFailedException failure = await Assert.ThrowsAsync<SimulationFailedException>(() =>
            Simulation.RunAsync(1, async simulation =>
            {
                simulation.Spawn("frozen", static _ => Task.CompletedTask).Pause(Timeout.InfiniteTimeSpan);
                await simulation.RunUntilRecoveredAsync(within: Minute);
            }));

        Assert.Contains("00:01:00 later the work has not gone on: the body of 'frozen'", failure.Reason);
    }

    private static async Task TakeTurnsAsync(SimulatedProcess process)
    {
        for (int turn = 0; turn < 5; turn++)
        {
            await using LockLease mine = await process.Client.Lock("/locks/report").AcquireAsync();
            await process.TimeProvider.DelayAsync(2 * Second);
        }
    }
}
