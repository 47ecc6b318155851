using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Leases;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Barriers;

/// <summary>This party's stay inside a <see cref="DoubleBarrier"/>, until it leaves or loses its session.</summary>
/// <remarks>
/// <b>Suspended</b>: the party is still inside, proven until <see cref="ValidUntil"/>. <b>Lost</b>: the session is
/// gone, or a person has deleted the party's znode. The others treat the party as if it had left, and may go on.
/// <see cref="Lost"/> is cancelled before the others can go on, except after a deletion. After a <b>pause</b> of the
/// process <see cref="IsHeld"/> tells at once.
/// </remarks>
public sealed class BarrierEntry : ILease, IGuardingLease
{
    private readonly ContenderLine _line;
    private readonly Contender _mine;
    private readonly BarrierPlace _place;
    private readonly LeaseGuard? _guard;
    private readonly string _id;
    private readonly ILogger _logger;

    internal BarrierEntry(ContenderLine line, Contender mine, Zxid round, string id, ILogger logger)
    {
        _line = line;
        _mine = mine;
        _id = id;
        _logger = logger;
        FencingToken = round.Value;
        _place = new BarrierPlace(line, mine, logger);
        _guard = LeaseGuard.For(_place, line.Client.TimeProvider);
    }

    /// <summary>The zxid of the write that began the round. Every later round has a greater one.</summary>
    public long FencingToken { get; }

    /// <inheritdoc />
    public long ValidUntil => _place.ValidUntil;

    /// <inheritdoc />
    public bool IsHeld => _place.IsHeld;

    /// <inheritdoc />
    public CancellationToken Lost => _place.Lost;

    /// <summary>
    /// Leaves, and waits until all parties of the round have left or lost their sessions. It may be called again after
    /// a cancellation.
    /// </summary>
    /// <exception cref="OperationCanceledException">The token was cancelled. This party has left, but others may still
    /// be inside.</exception>
    /// <exception cref="ObjectDisposedException">The client was disposed.</exception>
    public async ValueTask LeaveAsync(CancellationToken cancellationToken = default)
    {
        await DisposeAsync().ConfigureAwait(false);
        using IDisposable waiting = new WaitReport(
            _line.Client, _line.Parent, _id, "the others to leave", _logger, TellInsideAsync).Begin();
        bool isOver = PlantedBugs.IsOn(PlantedRecipeBugs.LeavesAlone);
        while (!isOver)
            isOver = await RepeatedCall.LookAsync(_line.Client, IsOverAsync, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Leaves without waiting for the others. Idempotent.</summary>
    public ValueTask DisposeAsync()
    {
        _guard?.Stop();
        return _place.End() ? _line.LeaveAsync(_mine) : default;
    }

    void IGuardingLease.AddGuards(ICoordinationTransaction transaction) => transaction.Check(_mine.Path);

    /// <summary>Whether the round is over. If not, it waits until another party has left.</summary>
    private async ValueTask<bool> IsOverAsync(CancellationToken cancellationToken)
    {
        using var watches = new WatchSet(_line.Client);
        if (await FindInsideAsync(cancellationToken).ConfigureAwait(false) is not { } other)
            return true;
        if (await watches.ArmAsync(_line.Parent / other, cancellationToken).ConfigureAwait(false))
            await watches.FiredAsync(cancellationToken).ConfigureAwait(false);
        return false;
    }

    private async ValueTask<string?> TellInsideAsync() =>
        await FindInsideAsync(CancellationToken.None).ConfigureAwait(false) is { } other
            ? $"'{other}' is still inside" : null;

    /// <summary>Finds another party of the round that is still inside; null if the round is over.</summary>
    private async ValueTask<string?> FindInsideAsync(CancellationToken cancellationToken)
    {
        try
        {
            ZChildren children = await _line.Client.GetChildrenAsync(_line.Parent, options: null, cancellationToken)
                .ConfigureAwait(false);
            ZNode barrier = await _line.Client.GetAsync(_line.Parent, options: null, cancellationToken)
                .ConfigureAwait(false);
            BarrierRound round = BarrierRound.Parse(barrier.Data.Span);
            string party = _mine.Prefix.Text;
            if (!round.Includes(party))
                return null; // The next one has begun.
            string[] inside = [.. round.Inside(children.Names).Where(name => BarrierRound.PartyOf(name) != party)];

            // Each party watches another one, so that one that leaves wakes few.
            return inside.Length == 0 ? null : inside[(ulong)_mine.Stat.Czxid.Value % (ulong)inside.Length];
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return null;
        }
    }
}
