namespace Coordination.Ensemble.Sessions;

/// <summary>
/// Counts the ticks by which sessions expire. A pause of the process or of the machine does not count (RAFT.md §6.2,
/// pause guard). During a pause no client is heard, although the clients may be alive.
/// </summary>
/// <param name="tick">One tick, in timestamps of the clock.</param>
/// <param name="now">The timestamp at which it starts at tick 0.</param>
internal sealed class SessionClock(long tick, long now)
{
    /// <summary>Ticks that may be late before a gap counts as a pause.</summary>
    public const int PauseTicks = 4;

    private long _last = now;
    private long _elapsed;

    /// <summary>The tick it has come to.</summary>
    public long Tick => _elapsed / tick;

    /// <summary>Leaves out the time until a timestamp.</summary>
    public void Skip(long now) => _last = Math.Max(_last, now);

    /// <summary>Moves on to a timestamp. After a gap of more than <see cref="PauseTicks"/> by one tick only.</summary>
    /// <returns>Whether there was such a gap.</returns>
    public bool Advance(long now)
    {
        long gap = Math.Max(0, now - _last);
        _last = Math.Max(_last, now);
        bool paused = gap > PauseTicks * tick;
        _elapsed += paused ? tick : gap;
        return paused;
    }
}
