using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Work;
using FsCheck;
using FsCheck.Fluent;

namespace Coordination.Simulation.Tests;

/// <summary>The example in the documentation of <see cref="FaultSchedules"/>.</summary>
public sealed class FaultScheduleExampleTests
{
    [Fact]
    public void A_lock_has_one_holder_under_every_schedule_of_pauses_and_partitions()
    {
        Check.One(Config.QuickThrowOnFailure, FaultSchedules.Hold(
            async simulation =>
            {
                simulation.InMemory();
                foreach (string name in (string[])["a", "b", "c"])
                    simulation.Spawn(name, async process =>
                    {
                        await using LockLease mine = await process.Client.Lock("/locks/report").AcquireAsync();
                        using Holding held = simulation.History.Hold(name, "report", mine);
                        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2)); // The work under the lock.
                    });
                await simulation.RunUntilQuietAsync();
                simulation.Check.MutualExclusion();
            },
            options: new FaultScheduleOptions { Kinds = [FaultKind.Pause, FaultKind.Partition] }));
    }

    // Hides FsCheck's class. The example must stay as it is documented, but draw from the seed of the commit.
    private static class Config
    {
        public static FsCheck.Config QuickThrowOnFailure => SeededChecks.Quick;
    }
}
