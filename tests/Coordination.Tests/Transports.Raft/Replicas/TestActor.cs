using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>An actor on real threads that does what a test says.</summary>
internal sealed class TestActor(bool isBrief, Action<List<int>> act, bool mayBlock = true)
    : Actor<int>(WorkScheduler.ThreadPool, static _ => { })
{
    protected override bool IsBrief => isBrief;

    protected override bool MayBlock => mayBlock;

    protected override void On(List<int> messages) => act(messages);
}
