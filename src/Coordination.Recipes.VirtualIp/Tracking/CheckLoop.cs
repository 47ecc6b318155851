using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Tracking;

/// <summary>Runs one check again and again, also while the application's thread pool is full.</summary>
/// <param name="check">The check.</param>
/// <param name="clock">The clock of the virtual IP.</param>
/// <param name="tell">Called after each check with its status.</param>
internal sealed class CheckLoop(TrackedCheck check, TimeProvider clock, Action<CheckStatus> tell)
{
    private readonly Hysteresis _standing = new(check.Rise, check.Fall);
    private CheckRun? _last;
    private int? _number;

    public Task RunAsync(CancellationToken cancellationToken) =>
        ApartTime.Start(clock, apart => RepeatAsync(apart, cancellationToken));

    private async Task RepeatAsync(TimeProvider apart, CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                CheckResult result = await CheckAsync(apart, cancellationToken).ConfigureAwait(false);
                cancellationToken.ThrowIfCancellationRequested();
                _standing.Add(result.IsUp);

                // A failure that does not count yet leaves the last number in force.
                if (result.IsUp || _standing.IsUp == false)
                    _number = result.Value;
                tell(new CheckStatus(check.Name, _standing.IsUp, _number, check.Weight, result.Reason));
                await apart.DelayAsync(check.Interval, cancellationToken).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The tracking has ended.
        }
    }

    // A check that hangs is not started a second time, so hanging checks do not pile up.
    private ValueTask<CheckResult> CheckAsync(TimeProvider apart, CancellationToken cancellationToken)
    {
        if (_last is { IsOver: false })
            return ValueTask.FromResult(CheckResult.Down("the check before this one still runs"));
        _last = new CheckRun(check, clock, WorkScheduler.For(apart));
        return _last.RunAsync(cancellationToken);
    }
}
