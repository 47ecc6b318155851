namespace Coordination.Load.Measuring;

/// <summary>The counts of one thread of a generator. Only the measured window counts.</summary>
internal sealed class LoadTally(LoadWindow window)
{
    private readonly long[] _perSlice = new long[window.SliceCount];

    public LatencyHistogram Latency { get; } = new();

    /// <summary>Called with the beginning and the end of each latency that counts.</summary>
    public Action<long, long>? Timed { get; init; }

    /// <summary>The number of refused operations and wrong answers.</summary>
    public long Errors { get; private set; }

    /// <summary>A description of the first error.</summary>
    public string? FirstError { get; private set; }

    public IReadOnlyList<long> PerSlice => _perSlice;

    /// <summary>Counts an answered operation and its latency.</summary>
    public void Record(long sentAt, long now)
    {
        Count(now);
        Time(sentAt, now);
    }

    /// <summary>Counts an operation without a latency.</summary>
    public void Count(long now)
    {
        if (window.SliceOf(now) is >= 0 and var slice)
            _perSlice[slice]++;
    }

    /// <summary>Adds the operations of one slice that another program has counted.</summary>
    public void AddSlice(int slice, long count) => _perSlice[slice] += count;

    /// <summary>Records a latency without an operation.</summary>
    public void Time(long sentAt, long now)
    {
        if (window.SliceOf(now) < 0)
            return;
        Latency.Record(now - sentAt);
        Timed?.Invoke(sentAt, now);
    }

    /// <summary>Counts an error, also outside of the measured window.</summary>
    public void Fail(string what)
    {
        Errors++;
        FirstError ??= what;
    }

    public void Add(LoadTally other)
    {
        for (int i = 0; i < _perSlice.Length; i++)
            _perSlice[i] += other._perSlice[i];
        Latency.Add(other.Latency);
        Errors += other.Errors;
        FirstError ??= other.FirstError;
    }
}
