using System.Text.RegularExpressions;
using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Coordination.Simulation.Tests;

/// <summary>Properties over schedules of faults, as users of <c>Coordination.Testing.FsCheck</c> write them.</summary>
public sealed partial class FaultScheduleTests
{
    // A fault may strike while the answer to a create is under way. If the first process hears of its grant after the
    // second one has had its turn, only the tokens tell.
    private const string TwoAtDuty = "Two hold 'duty' at a time|The fencing token of 'duty' did not grow";

    private static Config Schedules => SeededChecks.Quick.WithMaxTest(50 * TestScale.Factor);

    [Fact]
    public void Who_asks_its_session_holds_alone_whatever_happens() =>
        Check.One(Schedules, FaultSchedules.Hold(simulation => SharedDuty.RunAsync(simulation, asksItsSession: true)));

    // Who takes a lock for its own until it gives it back holds it past its session: one long silence is enough.
    [Fact]
    public void What_breaks_a_duty_that_nobody_asks_for_is_shrunk_to_what_matters()
    {
        Exception broken = Assert.ThrowsAny<Exception>(() => Check.One(
            SeededChecks.Quick.WithMaxTest(1_000),
            FaultSchedules.Hold(simulation => SharedDuty.RunAsync(simulation, asksItsSession: false))));

        Assert.InRange(Fault().Count(ShrunkIn(broken)), 1, 3);
        Assert.Matches(TwoAtDuty, broken.Message);
    }

    [Fact]
    public async Task What_is_printed_breaks_it_again()
    {
        // Of the form that the test above prints.
        var schedule = new FaultSchedule([
            new(TimeSpan.FromMilliseconds(1000), FaultKind.Pause, 0, TimeSpan.FromMilliseconds(60000)),
        ]);

        await Assert.ThrowsAsync<SimulationFailedException>(() => Testing.Simulation.RunAsync(1, simulation =>
        {
            simulation.Play(schedule);
            return SharedDuty.RunAsync(simulation, asksItsSession: false);
        }));
    }

    [Fact]
    public void What_was_answered_stays_whatever_befalls_clients_and_replicas() => Check.One(
        SeededChecks.Quick.WithMaxTest(5 * TestScale.Factor),
        FaultSchedules.Hold(
            SteadyWriter.RunAsync, options: new FaultScheduleOptions { Kinds = FaultScheduleOptions.ClusterKinds }));

    // A kind more or less would change the schedules that FsCheck draws from a seed.
    [Fact]
    public void By_default_single_replicas_suffer_nothing() => Assert.Equal(
        [
            FaultKind.Pause, FaultKind.PauseEnsemble, FaultKind.Partition, FaultKind.PartitionRequests,
            FaultKind.PartitionAnswers, FaultKind.Disconnect, FaultKind.Crash,
        ],
        new FaultScheduleOptions().Kinds);

    [Fact]
    public void What_breaks_a_hasty_client_is_shrunk_to_the_fault_of_a_replica()
    {
        var options = new FaultScheduleOptions
        {
            Kinds = [FaultKind.PauseReplica, FaultKind.PartitionReplica, FaultKind.SlowReplicaDisk],
            MostFaults = 8,
            Within = TimeSpan.FromSeconds(8),
            LongestFault = TimeSpan.FromSeconds(8),
        };

        Exception broken = Assert.ThrowsAny<Exception>(() => Check.One(
            SeededChecks.Quick.WithMaxTest(1_000),
            FaultSchedules.Hold(HastyWriter.RunAsync, options: options)));

        Assert.InRange(Fault().Count(ShrunkIn(broken)), 1, 3);
        Assert.Contains("A write took", broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_is_printed_breaks_a_hasty_client_again()
    {
        // Of the form that the test above prints.
        var schedule = new FaultSchedule([
            new(TimeSpan.FromMilliseconds(6000), FaultKind.PartitionReplica, 0, TimeSpan.FromMilliseconds(4000)),
        ]);

        await Assert.ThrowsAsync<SimulationFailedException>(() => Testing.Simulation.RunAsync(1, simulation =>
        {
            simulation.Play(schedule);
            return HastyWriter.RunAsync(simulation);
        }));
    }

    // The first pause hits the client's own replica, the second one the next leader. A majority is missing for 0.25 s.
    [Fact]
    public Task A_session_outlasts_the_pauses_of_two_leaders() => Testing.Simulation.RunAsync(1, async simulation =>
    {
        simulation.Play(new FaultSchedule([
            new(TimeSpan.FromMilliseconds(1283), FaultKind.PauseReplica, 0, TimeSpan.FromMilliseconds(6670)),
            new(TimeSpan.FromMilliseconds(7708), FaultKind.PauseReplica, 0, TimeSpan.FromMilliseconds(2787)),
        ]));

        await HastyWriter.RunAsync(simulation, patience: TimeSpan.FromSeconds(4));
    });

    [Fact]
    public Task Without_faults_a_hasty_client_is_content() => Testing.Simulation.RunAsync(1, HastyWriter.RunAsync);

    [Fact]
    public void Every_shrink_is_smaller() => Check.One(
        Schedules,
        Prop.ForAll(FaultSchedules.Arbitrary(), schedule =>
            FaultSchedules.Arbitrary().Shrinker(schedule).All(shrunk => Size(shrunk).CompareTo(Size(schedule)) < 0)));

    [Fact]
    public Task A_schedule_without_processes_does_nothing() => Testing.Simulation.RunAsync(1, async simulation =>
    {
        simulation.Play(new FaultSchedule(
            Enum.GetValues<FaultKind>().Select(kind => new ScheduledFault(default, kind, 3, TimeSpan.FromSeconds(1)))));
        await Work.TimeProviderExtensions.DelayAsync(simulation.TimeProvider, TimeSpan.FromSeconds(2));
    });

    // What was small enough when it was drawn is printed as the original alone.
    private static string ShrunkIn(Exception broken) =>
        broken.Message.Split("Original:")[^1].Split("Shrunk:")[^1].Split('\n')[1];

    private static (int Faults, TimeSpan Times, int Processes) Size(FaultSchedule schedule) => (
        schedule.Faults.Count,
        schedule.Faults.Aggregate(TimeSpan.Zero, (sum, fault) => sum + fault.At + fault.Time),
        schedule.Faults.Sum(fault => fault.Process));

    [GeneratedRegex("FaultKind\\.")]
    private static partial Regex Fault();
}
