using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Following;

/// <summary>Gives a lost engine some time before its containers count as gone.</summary>
/// <param name="table">The containers.</param>
/// <param name="grace">The time.</param>
/// <param name="clock">The clock.</param>
/// <param name="logger">The log.</param>
internal sealed partial class LossGrace(ContainerTable table, TimeSpan grace, TimeProvider clock, ILogger logger)
{
    private CancellationTokenSource? _back;
    private Task _waiting = Task.CompletedTask;

    /// <summary>The engine is lost. Returns false if that was known before.</summary>
    public bool Begin()
    {
        bool isNews = _back is null;
        if (table.Lose() || isNews)
        {
            _back = new CancellationTokenSource();
            _waiting = WaitAsync(_back.Token);
        }

        return isNews;
    }

    /// <summary>
    /// The engine is back, or nobody follows it any more. After this call the table hears of no end of the grace.
    /// </summary>
    public Task EndAsync()
    {
        _back?.Cancel();
        _back = null;
        return _waiting;
    }

    private async Task WaitAsync(CancellationToken back)
    {
        try
        {
            await clock.DelayAsync(grace, back).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return;
        }

        table.Forget();
        Log.Forgotten(logger, grace.TotalSeconds);
    }
}
