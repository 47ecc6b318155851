using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Leases;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Election;

/// <summary>
/// Leads term after term until it is cancelled. It waits for the leadership, does the work, resigns, and stands again.
/// A term ends when its work returns or throws, or when the leadership is lost.
/// </summary>
internal sealed partial class Campaign(LeaderElection election, ElectionOptions options, ILogger logger)
{
    private readonly TimeProvider _clock = election.Client.TimeProvider;
    private readonly TermBackoff _backoff = new(options.RetryDelay, options.MaxRetryDelay);

    /// <param name="work">The work of a leader. Its token is cancelled when the term is lost or has to end.</param>
    /// <param name="cancellationToken">Ends the campaign.</param>
    public async Task RunAsync(Func<Leadership, CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        // The work belongs to the application and may block. It must not block the caller, even if an ensemble in this
        // process answers at once.
        await new LaterTurn(WorkScheduler.For(_clock));
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (await StandAsync(cancellationToken).ConfigureAwait(false) is not { } term)
                continue;
            TimeSpan delay = await LeadAsync(term, work, cancellationToken).ConfigureAwait(false);
            if (delay > TimeSpan.Zero)
                await _clock.DelayAsync(delay, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Waits for the leadership; null after a refusal and the delay that follows it.</summary>
    private async ValueTask<Leadership?> StandAsync(CancellationToken cancellationToken)
    {
        TimeSpan delay;
        try
        {
            return await election.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception refused) when (refused is RequestRejectedException or OutcomeUnknownException)
        {
            // A right may be granted, a quota raised, and a server that fails may recover, while the campaign goes on.
            delay = _backoff.Next(TimeSpan.Zero);
            Log.CandidacyRefused(
                logger, options.Id, election.Path, delay.TotalMilliseconds, LoggedReason.Of(refused));
            options.OnRefused?.Invoke(refused);
        }

        await _clock.DelayAsync(delay, cancellationToken).ConfigureAwait(false);
        return null;
    }

    /// <summary>Serves one term and resigns; returns the delay before the next candidacy.</summary>
    private async ValueTask<TimeSpan> LeadAsync(
        Leadership term, Func<Leadership, CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        long began = _clock.GetTimestamp();
        bool isLost;
        Exception? failure;
        try
        {
            Log.TermBegun(logger, options.Id, election.Path, term.FencingToken);
            failure = await ServeAsync(term, work, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            // Whatever has ended the term, nobody else can lead before this.
            isLost = term.IsLost;
            await ResignAsync(term).ConfigureAwait(false);
        }

        if (isLost)
            Log.TermLost(logger, options.Id, election.Path, term.FencingToken);
        else
            Log.TermEnded(logger, options.Id, election.Path);
        TimeSpan lasted = _clock.GetElapsedTime(began);
        if (failure is null)
            return isLost ? _backoff.RestAfterLoss(lasted) : _backoff.Rest(lasted);
        TimeSpan delay = _backoff.Next(lasted);
        Log.TermFailed(logger, failure, options.Id, election.Path, delay.TotalMilliseconds);
        return delay;
    }

    /// <summary>Does the work; returns its failure. A failure ends this term only, and the caller logs it.</summary>
    private async ValueTask<Exception?> ServeAsync(
        Leadership term, Func<Leadership, CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using CancellationTokenRegistration told = term.AlsoTell(ends);
        using var overtime = new Overtime(term.AlsoTell, _clock, () => Log.WorkGoesOn(
            logger, options.Id, election.Path, term.FencingToken, Overtime.Patience.TotalSeconds));
        try
        {
            await work(term, ends.Token).ConfigureAwait(false);
            return null;
        }
        catch (OperationCanceledException) when (ends.IsCancellationRequested || term.IsLost)
        {
            return null;
        }
        catch (CoordinationException) when (term.IsLost)
        {
            // A loss reaches the work by whichever call it makes: the session is gone, or a guarded write is refused.
            return null;
        }
        catch (Exception over) when (ClientEnd.Explains(over, election.Client))
        {
            return null; // The next candidacy ends the campaign.
        }
        catch (Exception failure)
        {
            Simulator.Current?.OnCaught(failure); // The log line follows the resignation, which may never end.
            return failure;
        }
    }

    private async ValueTask ResignAsync(Leadership term)
    {
        try
        {
            await term.DisposeAsync().ConfigureAwait(false);
        }
        catch (RequestRejectedException refused)
        {
            Log.TermNotResigned(logger, options.Id, election.Path, LoggedReason.Of(refused));
        }
    }
}
