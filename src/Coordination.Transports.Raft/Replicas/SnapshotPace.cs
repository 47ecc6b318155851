namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Spreads the writing of a snapshot over time. No client waits for a snapshot, but it needs the same processors and
/// the same disk as their writes. On virtual time writing takes no time, so nothing waits there.
/// </summary>
internal sealed class SnapshotPace(TimeProvider time)
{
    private const int RestPerWork = 7;

    // A replica that ends waits for this long at most.
    private static readonly TimeSpan LongestRest = TimeSpan.FromMilliseconds(50);

    private readonly ManualResetEventSlim _hurry = new(initialState: false, spinCount: 0);
    private volatile bool _isInLull;
    private long _workingSince;

    /// <summary>Whether there is no client to rest for: see <see cref="Lull"/>. Any thread may set this.</summary>
    public bool IsInLull
    {
        get => _isInLull;
        set => _isInLull = value;
    }

    /// <summary>Whether there are no rests. Any thread may set this, which also ends the present rest.</summary>
    public bool IsHurried
    {
        get => _hurry.IsSet;
        set
        {
            if (value)
                _hurry.Set();
            else
                _hurry.Reset();
        }
    }

    /// <summary>The length of the rest that the work since the last one has earned.</summary>
    public TimeSpan Due => IsHurried || IsInLull
        ? TimeSpan.Zero
        : TimeSpan.FromTicks(Math.Min(RestPerWork * time.GetElapsedTime(_workingSince).Ticks, LongestRest.Ticks));

    /// <summary>Notes that the work begins.</summary>
    public void Begin() => _workingSince = time.GetTimestamp();

    /// <summary>Blocks the thread between two pieces of the work.</summary>
    public void Rest()
    {
        if (Due is { Ticks: > 0 } rest)
            _hurry.Wait(rest);
        Begin();
    }
}
