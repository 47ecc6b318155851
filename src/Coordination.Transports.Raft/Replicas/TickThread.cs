using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The thread for the ticks of all replicas of the process, and for <see cref="TimeLimit"/>. The timers of
/// <see cref="OwnThread.Shared"/> may wait for an ensemble that applies a long command. Without ticks, the replica
/// would lose its leadership and its clients.
/// </summary>
internal static class TickThread
{
    public static OwnThread Instance { get; } = new();
}
