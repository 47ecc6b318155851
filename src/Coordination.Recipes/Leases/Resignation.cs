using Coordination.Work;

namespace Coordination.Recipes.Leases;

/// <summary>
/// Tells the loop that has handed out a lease that the application has given it up. The lease is not lost then, so none
/// of its tokens would end the wait of that loop.
/// </summary>
internal sealed class Resignation
{
    private readonly CancellationTokenSource _told = new();
    private bool _isTold;

    public bool IsTold => Volatile.Read(ref _isTold);

    /// <summary>Ends the waits. Returns true for the first call only.</summary>
    public bool Tell()
    {
        if (Interlocked.Exchange(ref _isTold, true))
            return false;
        _told.Cancel();
        return true;
    }

    /// <summary>Waits until the lease is given up; false if the time is over first.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public async ValueTask<bool> WaitAsync(TimeProvider clock, TimeSpan time, CancellationToken ends)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ends, _told.Token);
        try
        {
            await clock.DelayAsync(time, either.Token).ConfigureAwait(false);
            return false;
        }
        catch (OperationCanceledException) when (!ends.IsCancellationRequested)
        {
            return true;
        }
    }
}
