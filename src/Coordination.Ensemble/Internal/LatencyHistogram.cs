using System.Numerics;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// A histogram of durations, in timestamps of its owner's clock. Threads add to it without a lock. Each doubling of the
/// time has four buckets, so a percentile is off by an eighth at most.
/// </summary>
internal sealed class LatencyHistogram
{
    private const int BitsInDoubling = 2;
    private const int BucketsInDoubling = 1 << BitsInDoubling;

    private readonly long[] _buckets = new long[64 * BucketsInDoubling];
    private ulong _sum;
    private int _overflows; // Of the sum. A busy server has one in some months.
    private long _least = long.MaxValue;
    private long _most;

    /// <summary>How many durations were added.</summary>
    public long Count => Sum(_buckets);

    /// <summary>Adds the same duration a number of times.</summary>
    /// <remarks>
    /// Servers call this for each answer, so it usually costs two atomic additions. The extremes seldom change, and are
    /// usually only read. That is not done by <c>Interlocked.Read</c>, which is a compare-and-exchange.
    /// </remarks>
    public void Add(long timestamps, int count)
    {
        ulong added = (ulong)Math.Max(0, timestamps * count);
        if (Interlocked.Add(ref _sum, added) < added)
            Interlocked.Increment(ref _overflows);
        for (long seen = Volatile.Read(ref _most); timestamps > seen;)
            seen = Interlocked.CompareExchange(ref _most, timestamps, seen);
        for (long seen = Volatile.Read(ref _least); timestamps < seen;)
            seen = Interlocked.CompareExchange(ref _least, timestamps, seen);
        Interlocked.Add(ref _buckets[BucketOf(timestamps)], count);
    }

    /// <summary>The durations added so far. It may be a little behind while other threads add.</summary>
    public LatencySummary Read()
    {
        long[] buckets = [.. _buckets];
        long count = Sum(buckets);
        if (count == 0)
            return LatencySummary.Empty;
        long most = Interlocked.Read(ref _most);
        long least = Math.Min(most, Interlocked.Read(ref _least)); // A reset may be halfway.
        double sum = Math.ScaleB(Volatile.Read(ref _overflows), 64) + Interlocked.Read(ref _sum);
        return new LatencySummary(count, sum, least, most, buckets);
    }

    /// <summary>Removes all durations.</summary>
    public void Reset()
    {
        Array.Clear(_buckets);
        Interlocked.Exchange(ref _sum, 0);
        Interlocked.Exchange(ref _overflows, 0);
        Interlocked.Exchange(ref _most, 0);
        Interlocked.Exchange(ref _least, long.MaxValue);
    }

    /// <summary>The middle of a bucket, in timestamps.</summary>
    public static long MiddleOf(int bucket)
    {
        if (bucket < BucketsInDoubling)
            return bucket;
        int shift = (bucket >> BitsInDoubling) - 1;
        long least = (long)(BucketsInDoubling + (bucket & (BucketsInDoubling - 1))) << shift;
        return least + ((1L << shift) >> 1);
    }

    private static int BucketOf(long timestamps)
    {
        if (timestamps < BucketsInDoubling)
            return (int)Math.Max(0, timestamps);
        int shift = BitOperations.Log2((ulong)timestamps) - BitsInDoubling;
        return ((shift + 1) << BitsInDoubling) + ((int)(timestamps >> shift) & (BucketsInDoubling - 1));
    }

    // Without a selector, the first sum loads an assembly. A process without a free handle could not answer mntr then.
    private static long Sum(long[] buckets) => buckets.Sum(static one => one);
}
