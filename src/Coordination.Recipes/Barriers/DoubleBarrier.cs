using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Barriers;

/// <summary>
/// Lets a number of parties begin together and end together. No party enters before enough parties have come, and no
/// party that leaves goes on before all have left.
/// </summary>
/// <remarks>
/// <para>The number is a threshold: a round includes all parties that have come when it begins, at most
/// <see cref="MostAdmitted"/>. A party that comes later waits for the next round. That begins when all have left and
/// enough have come again, so the same parties may enter round after round.</para>
/// <para>Each party that has come has an ephemeral znode below the barrier's znode. The data of the barrier's znode
/// lists the parties of the round. It is written by one transaction, which happens only while enough parties stand
/// there. Nothing else lets a party in.</para>
/// <para><b>Suspended</b>, and after a <b>pause</b> of the process: a party that waits still counts as having come, and
/// a party inside as being there, until its session expires. <b>Lost</b> while waiting: the party comes again by
/// itself, and is counted once. <b>Lost</b> inside: the party counts as having left; see <see cref="BarrierEntry"/>.
/// The same goes for a party that <b>dies</b>: the others wait for it no longer than its session stands.
/// <b>Cancelled</b> while waiting: the party has not come, and leaves nothing behind; while it is cut off it counts
/// until its session is over. A <b>lost answer</b> leaves no orphan: znodes are found again by their names.</para>
/// </remarks>
public sealed class DoubleBarrier
{
    /// <summary>The most parties that a barrier can wait for.</summary>
    public const int MostParties = 1_000;

    /// <summary>The most parties in one round.</summary>
    public const int MostAdmitted = 5_000;

    private readonly ContenderLine _line;
    private readonly ILogger _logger;
    private readonly string _id;

    internal DoubleBarrier(ICoordinationClient client, ZPath path, int parties, string id, ILogger logger)
    {
        // The znode is kept: a party that comes back after a lost session must find the last round.
        _line = new ContenderLine(client, path, CreateMode.Persistent);
        _logger = logger;
        _id = id;
        Parties = parties;
    }

    /// <summary>The znode below which the parties stand. It stays when all have left.</summary>
    public ZPath Path => _line.Parent;

    /// <summary>The number of parties that have to come.</summary>
    public int Parties { get; }

    /// <summary>Enters as a party; waits until enough parties have come.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="RequestRejectedException">The client has no right to use the path
    /// (<see cref="ErrorCode.NoAuth"/>).</exception>
    /// <exception cref="OutcomeUnknownException">Ten connections broke at the write that names all parties. The
    /// <c>jute.maxbuffer</c> of a server may be less than it.</exception>
    /// <exception cref="ObjectDisposedException">The client was disposed.</exception>
    public async ValueTask<BarrierEntry> EnterAsync(CancellationToken cancellationToken = default)
    {
        await ContenderNames.ReadyAsync(_line.Client, cancellationToken).ConfigureAwait(false);

        // One name for all sessions that this takes, so that no party counts twice.
        ContenderPrefix party = ContenderNames.Curator(_line.Client, BarrierRound.Label);
        var rule = new BarrierRule(_line, Parties);
        Contender? mine = await new TurnWaiter(_line, rule, () => new WaitReport(
                _line.Client, Path, _id, "the others", _logger, CountAsync))
            .AcquireAsync(() => party, _id, waits: true, cancellationToken).ConfigureAwait(false);
        // Not null: a call that waits is let in, or cancelled.
        return new BarrierEntry(_line, mine!, rule.Round, _id, _logger);
    }

    // Why the next round has not begun.
    private async ValueTask<string?> CountAsync()
    {
        ZNode barrier = await _line.Client.GetAsync(Path).ConfigureAwait(false);
        var last = BarrierRound.Parse(barrier.Data.Span);
        ZChildren children = await _line.Client.GetChildrenAsync(Path).ConfigureAwait(false);
        int inside = last.Inside(children.Names).Count();
        int come = children.Names.Select(BarrierRound.PartyOf).OfType<string>().Distinct().Count(
            party => !last.Includes(party));
        return inside > 0
            ? $"{inside} parties of the round before are still inside"
            : $"{come} of {Parties} parties have come";
    }
}
