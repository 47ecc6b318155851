using Coordination.Internal;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Distinguishes an incomplete last batch from damage. Only one batch is written at a time, so any valid data after a
/// batch proves that the batch was durable. If a replica dropped such a batch, it would forget entries that it has
/// acknowledged. Together with a replica that never had them, it could elect a leader without them.
/// </summary>
internal static class Tail
{
    /// <summary>Judges the batch that should follow the last valid one.</summary>
    /// <param name="isMarked">Whether the mark names this batch or a later one as durable.</param>
    /// <param name="hasLaterSegment">Whether the log continues in another segment.</param>
    /// <param name="isEmpty">Whether only zeros follow.</param>
    /// <param name="hasLaterBatch">Whether a valid batch with a higher number follows.</param>
    /// <param name="hasFlippedBit">Whether the batch is complete, and wrong in one bit.</param>
    public static TailVerdict Judge(
        bool isMarked, bool hasLaterSegment, bool isEmpty, bool hasLaterBatch, bool hasFlippedBit) =>
        (isMarked, hasLaterSegment, isEmpty, hasLaterBatch, hasFlippedBit) switch
        {
            (true, _, _, _, _) => TailVerdict.Damaged,
            (_, true, _, _, _) => TailVerdict.Damaged,
            (_, _, true, _, _) => TailVerdict.Clean,
            (_, _, _, true, _) when !PlantedBugs.IsOn(PlantedStorageBugs.CutsDamage) => TailVerdict.Damaged,
            (_, _, _, _, true) => TailVerdict.Damaged,
            _ => TailVerdict.Torn,
        };
}
