using Coordination.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class RehearsalTests
{
    [Fact]
    public void A_rehearsal_has_an_election_a_write_and_a_hand_over()
    {
        IReadOnlyList<RaftCore> cores = Rehearsal.Play();

        Assert.Equal([RaftRole.Follower, RaftRole.Leader, RaftRole.Follower], cores.Select(core => core.Role));
        Assert.All(cores, core => Assert.Equal(new LogPosition(Index: 4, Term: 3), core.Committed));
    }
}
