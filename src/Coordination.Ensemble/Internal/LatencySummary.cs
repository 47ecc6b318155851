namespace Coordination.Ensemble.Internal;

/// <summary>The content of a <see cref="LatencyHistogram"/>, in timestamps.</summary>
/// <param name="Count">How many durations there are.</param>
/// <param name="Sum">Their sum.</param>
/// <param name="Least">The shortest; 0 if there is none.</param>
/// <param name="Most">The longest.</param>
/// <param name="Buckets">How many durations are in each bucket.</param>
internal sealed record LatencySummary(long Count, double Sum, long Least, long Most, long[] Buckets)
{
    /// <summary>A summary without durations.</summary>
    public static LatencySummary Empty { get; } = new(0, 0, 0, 0, []);

    /// <summary>The mean; 0 if there is none.</summary>
    public double Mean => Count == 0 ? 0 : Sum / Count;

    /// <summary>The durations that were added after an earlier reading. The extremes stay those of all.</summary>
    public LatencySummary Since(LatencySummary earlier)
    {
        long[] buckets = [.. Buckets.Select((count, i) => Math.Max(0, count - earlier.Buckets.ElementAtOrDefault(i)))];
        long added = buckets.Sum(static count => count);
        return added == 0 ? Empty : this with { Count = added, Sum = Sum - earlier.Sum, Buckets = buckets };
    }

    /// <summary>The duration that a share of them does not exceed. The share is from 0 to 1.</summary>
    public long Percentile(double share)
    {
        long wanted = (long)Math.Ceiling(share * Count);
        for (int i = 0; i < Buckets.Length; i++)
        {
            wanted -= Buckets[i];
            if (wanted <= 0)
                return Math.Max(Least, Math.Min(Most, LatencyHistogram.MiddleOf(i)));
        }

        return Most;
    }
}
