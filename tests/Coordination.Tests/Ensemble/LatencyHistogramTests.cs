using Coordination.Ensemble.Internal;
using FsCheck;
using FsCheck.Xunit;

namespace Coordination.Tests.Ensemble;

public sealed class LatencyHistogramTests
{
    [Property]
    public bool A_percentile_is_off_by_an_eighth_at_most(NonEmptyArray<NonNegativeInt> times, byte share)
    {
        var histogram = new LatencyHistogram();
        long[] sorted = [.. times.Get.Select(time => (long)time.Get << (share % 24)).Order()];
        foreach (long time in sorted)
            histogram.Add(time, count: 1);

        LatencySummary read = histogram.Read();
        double wanted = share / 255.0;
        long exact = sorted[Math.Max(0, (int)Math.Ceiling(wanted * sorted.Length) - 1)];

        return Math.Abs(read.Percentile(wanted) - exact) <= exact / 8.0
            && (read.Count, read.Sum, read.Least, read.Most)
                == (sorted.Length, sorted.Sum(), sorted[0], sorted[^1]);
    }

    /// <summary>With 1,000 requests in flight, the nanoseconds fill 63 bits in 107 days.</summary>
    [Fact]
    public void The_sum_does_not_overflow()
    {
        var histogram = new LatencyHistogram();
        for (int i = 0; i < 100; i++)
            histogram.Add(1L << 50, count: 1_024);

        Assert.Equal(1L << 50, histogram.Read().Mean);
    }

    [Fact]
    public void Nothing_is_left_of_what_was_reset()
    {
        var histogram = new LatencyHistogram();
        histogram.Add(long.MaxValue, count: 1);
        Assert.Equal(long.MaxValue, histogram.Read().Percentile(1));

        histogram.Reset();

        LatencySummary read = histogram.Read();
        Assert.Equal((0, 0, 0, 0, 0), (read.Count, read.Sum, read.Least, read.Most, read.Percentile(0.5)));
    }
}
