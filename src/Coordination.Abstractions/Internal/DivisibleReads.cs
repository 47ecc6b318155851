using Coordination.Requests;

namespace Coordination.Internal;

/// <summary>
/// The operations of a multi-read that its caller can repeat in parts. Our server refuses a long answer to them much
/// earlier than to others, because heartbeats would wait behind it.
/// </summary>
internal sealed class DivisibleReads(IEnumerable<IRequest> reads) : List<IRequest>(reads)
{
    /// <summary>Marks reads as divisible, unless there is only one.</summary>
    public static IReadOnlyList<IRequest> Of(IReadOnlyList<IRequest> reads) =>
        reads.Count > 1 ? new DivisibleReads(reads) : reads;
}
