namespace Coordination.Tests.Raft.Exploring;

/// <summary>How many moves of each bounded kind a path has.</summary>
/// <param name="Bits">Four bits for each <see cref="RaftMoveKind"/>.</param>
internal readonly record struct RaftSpending(ulong Bits)
{
    public int this[RaftMoveKind kind] => (int)(Bits >> (4 * (int)kind)) & 15;

    public RaftSpending Add(RaftMoveKind kind) => (int)kind < 16 && this[kind] < 15
        ? new(Bits + (1ul << (4 * (int)kind)))
        : throw new OverflowException($"There are no bits for a further {kind}.");
}
