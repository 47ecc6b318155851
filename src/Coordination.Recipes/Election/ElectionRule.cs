using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Election;

/// <summary>
/// Tells one candidate when it leads: when the grant names it. It takes the grant itself, or the leader hands it over.
/// </summary>
/// <param name="line">The line of the candidates.</param>
/// <param name="id">The candidate's id.</param>
/// <param name="logger">The log. A line names each leader that the candidate stands by for.</param>
internal sealed partial class ElectionRule(ContenderLine line, string id, ILogger logger) : ITurnRule
{
    private string? _leader;

    /// <summary>The stat of the election's znode after the write that granted; set once the candidate leads.</summary>
    public Stat Grant { get; private set; }

    /// <inheritdoc cref="ElectionOptions.OnStandby" />
    public Action? OnStandby { get; init; }

    public async ValueTask<Turn?> LookAsync(
        Contender mine, WatchSet watches, CancellationToken cancellationToken)
    {
        // The grant is read first. The candidate that it names was in line when it was written. If it is not among the
        // children, which are read afterwards, it has left for good.
        ZNode? grant = await line.Client.TryGetAsync(line.Parent, options: null, cancellationToken)
            .ConfigureAwait(false);
        if (grant is not { } read
            || await line.ChildrenAsync(mine, cancellationToken).ConfigureAwait(false) is not { } children)
            return Turn.Gone;

        GrantRecord? granted = GrantRecord.Read(read.Data.Span);
        Succession.Ballot ballot = Succession.Decide(children, mine.Name, granted?.Name);
        switch (ballot.Standing)
        {
            case Succession.Standing.Gone:
                return Turn.Gone;
            case Succession.Standing.Leads:
                Grant = read.Stat;
                return Turn.Granted;
            case Succession.Standing.IsFirst:
                return await TakeAsync(mine, read.Stat, cancellationToken).ConfigureAwait(false);
            default:
                StandBy(granted is { } leader && children.Contains(leader.Name)
                    ? LoggedId.Of(leader.Id, leader.Name) : "not elected yet");
                // Not null: a candidate that waits has somebody to watch.
                return await WatchAsync(mine, ballot.Watch!, watches, cancellationToken).ConfigureAwait(false);
        }
    }

    // Logged once for each leader: the candidate looks again whenever the one before it has gone.
    private void StandBy(string leader)
    {
        if (_leader == leader)
            return;
        _leader = leader;
        Log.StandsBy(logger, id, line.Parent, leader);
        OnStandby?.Invoke();
    }

    // A leader that hands over writes the successor's znode, which wakes the successor whatever else it watches.
    private async ValueTask<Turn?> WatchAsync(
        Contender mine, string before, WatchSet watches, CancellationToken cancellationToken)
    {
        if (!await watches.ArmAsync(mine.Path, cancellationToken).ConfigureAwait(false))
            return Turn.Gone;
        if (!await watches.ArmAsync(line.Parent / before, cancellationToken).ConfigureAwait(false))
            return null;
        return await HasChangedAsync(mine, cancellationToken).ConfigureAwait(false) ? null : Turn.Waits;
    }

    // The leadership may have been handed over between the look and the watch on the candidate's own znode.
    private async ValueTask<bool> HasChangedAsync(Contender mine, CancellationToken cancellationToken)
    {
        ZNode? grant = await line.Client.TryGetAsync(line.Parent, options: null, cancellationToken)
            .ConfigureAwait(false);
        return grant is not { } read || GrantRecord.Read(read.Data.Span)?.Name == mine.Name;
    }

    /// <summary>Writes the grant unless another write came first; null if the candidate has to look again.</summary>
    private async ValueTask<Turn?> TakeAsync(Contender mine, Stat seen, CancellationToken cancellationToken)
    {
        int version = PlantedBugs.IsOn(PlantedRecipeBugs.TakesWithoutVersion) ? -1 : seen.Version;
        byte[] data = new GrantRecord(mine.Name, id).ToData();
        try
        {
            IReadOnlyList<OperationResult> results = await line.Client.Transaction()
                .Check(mine.Path).Set(line.Parent, data, version)
                .CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
            if (results[1].Body is not SetDataResponse set)
                return null;
            Grant = set.Stat;
            return Turn.Granted;
        }
        catch (RequestRejectedException refused) when (refused.Code is ErrorCode.BadVersion or ErrorCode.NoNode)
        {
            return null;
        }
        catch (OutcomeUnknownException unknown)
        {
            await PassingRefusal.PassFailureAsync(line.Client, unknown, cancellationToken).ConfigureAwait(false);
            return null; // The next look at the grant tells.
        }
    }
}
