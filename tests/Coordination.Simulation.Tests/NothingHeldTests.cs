using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;
using Coordination.Work;
using FsCheck;

namespace Coordination.Simulation.Tests;

/// <summary>
/// A check of holdings needs holdings. Faults may keep one run from having any. A test that never has one checks
/// nothing, and fails.
/// </summary>
public sealed class NothingHeldTests
{
    private const string Reason = "There is nothing to check";

    private static readonly FaultSchedule AllCrash = new(
        [.. Enumerable.Range(0, 4).Select(process => new ScheduledFault(default, FaultKind.Crash, process, default))]);

    [Fact]
    public Task All_may_crash_before_one_holds() => Testing.Simulation.RunAsync(1, simulation =>
    {
        simulation.Play(AllCrash);
        return SharedDuty.RunAsync(simulation, asksItsSession: true);
    });

    [Fact]
    public async Task Without_faults_a_run_needs_a_holding()
    {
        var broken = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Testing.Simulation.RunAsync(1, HoldNothingAsync));

        Assert.Contains(Reason, broken.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_seed_of_a_sweep_needs_a_holding()
    {
        var broken = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Testing.Simulation.SweepAsync(3, simulation =>
            {
                simulation.Play(AllCrash);
                return HoldNothingAsync(simulation);
            }));

        Assert.Contains(Reason, broken.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sweep_without_a_holding_names_a_run_that_fails_again()
    {
        var broken = await Assert.ThrowsAsync<SimulationFailedException>(
            () => Testing.Simulation.SweepAsync(2, HoldNothingUnderPausesAsync));

        var again = await Assert.ThrowsAsync<SimulationFailedException>(() => Testing.Simulation.RunAsync(
            broken.Seed, HoldNothingUnderPausesAsync, new SimulationOptions { Schedule = broken.Schedule }));

        Assert.Contains(Reason, broken.Reason, StringComparison.Ordinal);
        Assert.Equal(broken.Reason, again.Reason);
    }

    [Fact]
    public Task A_check_may_come_before_the_first_holding() => Testing.Simulation.SweepAsync(2, simulation =>
    {
        simulation.InMemory();
        simulation.Spawn("a", static _ => Task.CompletedTask).Crash();
        simulation.Check.MutualExclusion();
        simulation.History.Hold("b", "duty", fencingToken: 1, isHeld: static () => true).Dispose();
        return Task.CompletedTask;
    });

    [Fact]
    public void A_property_needs_a_holding()
    {
        Exception broken = Assert.ThrowsAny<Exception>(() =>
            Check.One(SeededChecks.Quick, FaultSchedules.Hold(HoldNothingAsync)));

        string first = $"simulation.Play({new FaultSchedule([])}): {Reason}";
        Assert.Contains(first, broken.Message, StringComparison.Ordinal);
    }

    private static async Task HoldNothingUnderPausesAsync(Testing.Simulation simulation)
    {
        simulation.InMemory(new Faults { PausesPerMinute = 60, MaxPause = TimeSpan.FromSeconds(1) });
        simulation.Spawn("a", static async process => await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1)));
        await simulation.RunUntilQuietAsync();
        simulation.Check.MutualExclusion();
    }

    private static async Task HoldNothingAsync(Testing.Simulation simulation)
    {
        simulation.InMemory();
        simulation.Spawn("a", async process => await process.Client.ExistsAsync("/a"));
        await simulation.RunUntilQuietAsync();
        simulation.Check.MutualExclusion();
    }
}
