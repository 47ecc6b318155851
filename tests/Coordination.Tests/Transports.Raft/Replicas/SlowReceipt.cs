using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Waits before it writes what has come of a snapshot.</summary>
internal sealed class SlowReceipt(SimulatedTimeProvider time, TimeSpan delay) : IWorkScheduler
{
    /// <summary>A change does not end a wait that has begun.</summary>
    public TimeSpan Delay { get; set; } = delay;

    public void Post(IThreadPoolWorkItem item) => time.Post(item, item is SnapshotReceiver ? Delay : TimeSpan.Zero);
}
