namespace Coordination.Tests.Raft.Exploring;

/// <summary>What a <see cref="RaftMove"/> is.</summary>
internal enum RaftMoveKind : byte
{
    Deliver,
    Repeat,
    Lose,
    Start,
    Persist,
    Crash,
    TakeOver,
    Propose,
    Change,
    Tick,
    TimeOut,
    Read,
    Snapshot,
    EndTransfer,
}
