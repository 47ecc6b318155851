namespace Coordination.Ensemble;

/// <summary>The wall clock from which a log takes the times of commands. Guarded by the ensemble's exclusion.</summary>
/// <remarks>
/// Reading the clock is 3 % of a set over TCP, so writes that arrive together share one reading. It lies between the
/// arrival and the answer of each of them.
/// </remarks>
internal sealed class CommandClock(TimeProvider time)
{
    private long? _heldMs;

    /// <summary>The time in milliseconds since the Unix epoch.</summary>
    public long NowMs => _heldMs ?? time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Keeps the present time until the result is disposed. Holds do not nest.</summary>
    public Held Hold()
    {
        _heldMs = NowMs;
        return new Held(this);
    }

    /// <summary>Lets the clock go on when it is disposed.</summary>
    public readonly ref struct Held(CommandClock clock)
    {
        public void Dispose() => clock._heldMs = null;
    }
}
