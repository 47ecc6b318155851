using Coordination.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Coordination.Simulation.Tests.Scripts;

/// <summary>Properties over whole runs of a cluster. FsCheck prints the smallest failing script as C#.</summary>
public sealed class ClusterScriptTests
{
    private static readonly TimeSpan Hasty = TimeSpan.FromMilliseconds(300);

    [Fact]
    public void Every_history_is_linearizable() => Check.One(
        SeededChecks.Quick.WithMaxTest(3 * TestScale.Factor),
        Prop.ForAll(ClusterScripts.Of(FaultScheduleOptions.ClusterKinds), script => Run(script, patience: null)));

    // No cluster promises that calls are quick: one paused replica and one call are enough to show that.
    [Fact]
    public void A_failure_is_shrunk_to_few_faults_few_calls_and_three_replicas()
    {
        Arbitrary<ClusterScript> scripts = ClusterScripts.Of([FaultKind.PauseReplica]);
        ClusterScript? smallest = null;

        Exception broken = Assert.ThrowsAny<Exception>(() => Check.One(
            SeededChecks.QuickFrom(seed: 1).WithMaxTest(1_000), // With another seed, a call may fail only among five.
            Prop.ForAll(Arb.From(scripts.Generator.Select(Worst), ClusterScripts.Shrink), script =>
            {
                if (Record.Exception(() => Run(script, Hasty)) is not { } failure)
                    return;
                smallest = script;
                throw failure;
            })));

        Assert.Contains("A call took more", broken.ToString(), StringComparison.Ordinal);
        Assert.NotNull(smallest);
        Assert.Equal(3, smallest.Replicas);
        Assert.InRange(smallest.Calls.Count, 1, 3);
        Assert.InRange(smallest.Faults.Faults.Count, 1, 3);

        // A long pause of the leader does not depend on the timing of one size of the cluster.
        static ClusterScript Worst(ClusterScript script) => script with
        {
            Replicas = 5,
            Faults = new FaultSchedule(script.Faults.Faults.Select(
                fault => fault with { Process = 0, Time = TimeSpan.FromSeconds(5) })),
        };
    }

    [Fact]
    public void What_is_printed_fails_again()
    {
        var script = new ClusterScript(3, [new(1100, 0, CallKind.Create, 0)], new FaultSchedule([
            new(TimeSpan.FromMilliseconds(1000), FaultKind.PauseReplica, 0, TimeSpan.FromMilliseconds(2000)),
        ]));

        Assert.Throws<SimulationFailedException>(() => Run(script, Hasty));
        Assert.StartsWith(
            "new ClusterScript(3, [new(1100, 0, CallKind.Create, 0)], new FaultSchedule([", script.ToString());
    }

    // FsCheck needs the result at once. Blocking is safe, because each run has a thread of its own.
    private static void Run(ClusterScript script, TimeSpan? patience) => Testing.Simulation
        .RunAsync(1, simulation => script.RunAsync(simulation, patience), new() { ShrinkingRuns = 0, PageFolder = "" })
        .GetAwaiter().GetResult();
}
