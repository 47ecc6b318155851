using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;

namespace Coordination.Simulation.Tests;

/// <summary>The check of liveness must count only the time in which all replicas run.</summary>
public sealed class ClusterLivenessTests
{
    [Fact]
    public Task A_stop_that_has_begun_before_the_faults_end_is_waited_for() =>
        Testing.Simulation.SweepAsync(3, async simulation =>
        {
            SimulatedEnsemble cluster = simulation.Cluster(Faults.None);
            await simulation.RunUntilRecoveredAsync(ClusterLiveness.Bound, () => cluster.TakesWrites);
            SimulatedProcess leader = cluster.Process;

            // The check ends the faults when it begins, and that would cut this downtime short.
            Task check = ClusterLiveness.RequireAsync(simulation, cluster);
            cluster.Suffer(new ScheduledFault(default, FaultKind.RestartReplica, 0, 2 * ClusterLiveness.Bound));
            Assert.True(cluster.IsComplete);
            await check;

            Assert.DoesNotContain(leader, cluster.Replicas);
        });
}
