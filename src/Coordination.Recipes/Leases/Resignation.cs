using Coordination.Work;

namespace Coordination.Recipes.Leases;

/// <summary>
/// Tells the loop that has handed out a lease that the application has given it up. The lease is not lost then, so none
/// of its tokens would end the wait of that loop.
/// </summary>
internal sealed class Resignation
{
    private readonly CancellationTokenSource _told = new();

    public void Tell() => _told.Cancel();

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
