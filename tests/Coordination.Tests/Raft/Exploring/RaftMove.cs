namespace Coordination.Tests.Raft.Exploring;

/// <summary>One thing that can happen next.</summary>
/// <param name="Kind">What.</param>
/// <param name="At">The place of the message or of the transfer of a snapshot, or the number of the replica.</param>
internal readonly record struct RaftMove(RaftMoveKind Kind, byte At)
{
    public override string ToString() => $"{Kind} {At}";
}
