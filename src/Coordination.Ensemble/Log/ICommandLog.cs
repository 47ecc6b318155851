using Coordination.Tree.Commands;

namespace Coordination.Ensemble;

/// <summary>
/// Orders the commands of an ensemble. This is the only part in which ensembles differ. A log in memory orders a
/// command at once. A replicated log hands it back later: by <see cref="CoordinationEnsemble.Apply"/> when it is
/// committed, by <see cref="CoordinationEnsemble.Refuse"/> if it will never be, or by
/// <see cref="CoordinationEnsemble.Lose"/> if its outcome cannot be known. Commands of one connection come back in the
/// order in which the log got them.
/// </summary>
/// <remarks>Called inside the ensemble's exclusion: it must not block, nor call the ensemble back.</remarks>
public interface ICommandLog
{
    /// <summary>Whether every command is ordered, and every sync done, within the call. Never changes.</summary>
    bool OrdersAtOnce { get; }

    /// <summary>
    /// For a log that does not order at once: whether it takes no commands now; false by default. The ensemble asks
    /// before each command. If so, it refuses the command with <see cref="ErrorCode.ThrottledOp"/>: it did not happen.
    /// A third-party client is disconnected instead.
    /// </summary>
    bool IsBusy => false;

    /// <summary>
    /// Whether it takes what keeps sessions and locks working, even if it is busy: the return or the end of a session,
    /// and a small write of a connection that has no other in the log.
    /// </summary>
    internal bool HasReserve => !IsBusy;

    /// <summary>Whether no other replica could commit a waiting command sooner.</summary>
    internal bool HoldsUpAll => false;

    /// <summary>Whether a client may be unable to move its session to another replica. Any thread may ask.</summary>
    internal bool BarsMoves => false;

    /// <summary>Orders a command that has no place yet.</summary>
    /// <param name="command">
    /// The command; <see cref="Command.Zxid"/> and <see cref="Command.TimeMs"/> are not set.
    /// </param>
    /// <param name="origin">The object with which the log hands the command back; null if nobody waits for it.</param>
    /// <param name="zxid">Its place, greater than every one before.</param>
    /// <param name="timeMs">Its time, milliseconds since the Unix epoch; never goes back.</param>
    /// <returns>Whether it is committed: always, or never, as <see cref="OrdersAtOnce"/> says.</returns>
    bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs);

    /// <summary>Makes sure that all that was committed anywhere before is applied here.</summary>
    /// <param name="origin">The object for <see cref="CoordinationEnsemble.CompleteSync"/>.</param>
    /// <returns>Whether that is so now: always, or never, as <see cref="OrdersAtOnce"/> says.</returns>
    bool TrySync(object origin);
}
