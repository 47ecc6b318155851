using Coordination;
using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Work;
using FsCheck;

// Three processes share a duty by a lock. FsCheck draws schedules of faults, and looks for one with two processes on
// duty at a time. In a test, the call of Check.One stands in a method with [Fact] of xUnit or [Test] of NUnit.
Check.One(Config.QuickThrowOnFailure, FaultSchedules.Hold(
    simulation => ShareDutyAsync(simulation, asksItsLease: true)));
Console.WriteLine("A process that asks its lease is alone on duty, whatever goes wrong.");

try
{
    // Few schedules break it. FsCheck tries more than the usual 100, and ends with the first that does.
    Check.One(Config.QuickThrowOnFailure.WithMaxTest(10_000), FaultSchedules.Hold(
        simulation => ShareDutyAsync(simulation, asksItsLease: false)));
}
catch (Exception broken)
{
    Console.WriteLine($"A process that does not ask is not. {broken.Message}");
}

static async Task ShareDutyAsync(Simulation simulation, bool asksItsLease)
{
    simulation.InMemory();
    foreach (string name in (string[])["a", "b", "c"])
        simulation.Spawn(name, async process =>
        {
            await using LockLease mine = await process.Client.Lock("/locks/duty").AcquireAsync();
            using Holding duty = simulation.History.Hold(
                name, "duty", mine.FencingToken, isHeld: () => asksItsLease ? mine.IsHeld : !process.IsCrashed);
            await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2)); // The work.
        });
    await simulation.RunUntilQuietAsync();
    simulation.Check.MutualExclusion();
}
