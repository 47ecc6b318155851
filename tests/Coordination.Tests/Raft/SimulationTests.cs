using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>The safety properties of the Raft paper, under faults.</summary>
public sealed class SimulationTests
{
    [Fact]
    public void No_fault_breaks_a_promise_and_the_cluster_always_comes_back()
    {
        Run(1, TestScale.Cases(120, quick: 40));
        if (TestScale.Factor > 1)
            Run(FreshSeeds.OfCommit, 600 * TestScale.Factor);
    }

    private static void Run(ulong first, int seeds)
    {
        for (ulong seed = first; seed < first + (ulong)seeds; seed++)
        {
            if (Record.Exception(() => RaftRun.Run(seed)) is { } failure)
            {
                throw new InvalidOperationException(
                    $"Seed {seed}: {failure.Message}\nTo replay: run the test with the seeds of the commit, and "
                    + $"COORDINATION_TEST_SCALE=2 COORDINATION_FRESH_SEED={seed}.",
                    failure);
            }
        }
    }
}
