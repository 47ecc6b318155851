using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Storage;

public sealed class TailTests
{
    /// <summary>RAFT.md §4.3, its rules in order, and then the flipped bit, each beside its condition.</summary>
    private static readonly (Func<Found, bool> Applies, TailVerdict Verdict)[] Rules =
    [
        (found => found.Mark, TailVerdict.Damaged),
        (found => found is { Mark: false, Segment: false, Zeros: true }, TailVerdict.Clean),
        (found => found is { Mark: false } and ({ Segment: true } or { Zeros: false, Batch: true }),
            TailVerdict.Damaged),
        (found => found == default, TailVerdict.Torn),
        (found => found == default(Found) with { Flip = true }, TailVerdict.Damaged),
    ];

    [Fact]
    public void Every_tail_falls_under_one_rule()
    {
        for (int bits = 0; bits < 32; bits++)
        {
            var found = new Found((bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0, (bits & 8) != 0, (bits & 16) != 0);

            TailVerdict expected = Assert.Single(Rules, rule => rule.Applies(found)).Verdict;

            Assert.Equal(expected, Tail.Judge(found.Mark, found.Segment, found.Zeros, found.Batch, found.Flip));
        }
    }

    private readonly record struct Found(bool Mark, bool Segment, bool Zeros, bool Batch, bool Flip);
}
