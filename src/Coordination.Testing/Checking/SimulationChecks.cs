using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>Checks the events of a simulation. Every check throws if a promise was broken.</summary>
public sealed class SimulationChecks
{
    private readonly SimulationRecord _record;
    private readonly FaultJournal _faults;
    private readonly HistoryChecks _history;
    private bool _asksForHoldings;

    internal SimulationChecks(SimulationRecord record, FaultJournal faults)
    {
        (_record, _faults) = (record, faults);
        _history = new HistoryChecks(record.History);
    }

    /// <summary>
    /// Whether the test checks holdings and there are none. Faults may be the reason, so one run may end so. If all
    /// runs of a test do, the test checks nothing.
    /// </summary>
    internal bool IsEmpty => _asksForHoldings && _record.History.Holdings.Count == 0;

    /// <summary>
    /// Checks that no resource had two holders at a time, and that its fencing token grew with every grant. Holdings
    /// are compared whenever the history records anything.
    /// </summary>
    /// <exception cref="CheckFailedException">
    /// Two valid holdings overlap, or a token did not grow. Also thrown if no holding was recorded (see
    /// <see cref="History.Hold(string, string, ILease)"/>) and no fault struck. With faults, all processes may have
    /// crashed before they held anything. A sweep fails if that is so for all its seeds.
    /// </exception>
    public void MutualExclusion()
    {
        _asksForHoldings = true;
        if (!IsEmpty || _faults.Struck.Count == 0)
            _history.MutualExclusion();
    }

    /// <inheritdoc cref="HistoryChecks.Linearizable" />
    public void Linearizable(SequentialModel model) => _history.Linearizable(model);

    /// <summary>Checks the promises of ZooKeeper about order.</summary>
    /// <remarks>
    /// <list type="bullet">
    /// <item>On every connection, answers come in the order of the requests, zxids never decrease, and an event comes
    /// before every answer that shows its change.</item>
    /// <item>A read shows all that its session was told before, also on an earlier connection.</item>
    /// <item>An acknowledged write happened once, at the place that its answer names. A write that was reported as not
    /// done never happened. A write of unknown outcome happened at most once.</item>
    /// <item>The writes of a session took effect in the order of its requests. One of unknown outcome never took effect
    /// after a later one. The order of all writes respects real time.</item>
    /// <item>After a sync, a server has everything that any client had seen before it.</item>
    /// <item>No session expired early, or while its client took it for valid.</item>
    /// <item>The ensemble deleted no container and no znode with a time to live before it was allowed to.</item>
    /// </list>
    /// </remarks>
    /// <exception cref="CheckFailedException">One of these promises was broken.</exception>
    public void ZooKeeperOrder()
    {
        IReadOnlyList<ObservedConnection> connections = _record.Wire.Connections;
        ConnectionOrder.Check(connections);
        SyncAgreement.Check(connections);
        if (_record.Ensemble is not { } ensemble)
            return;

        ensemble.CheckTrees();
        List<AppliedCommand> applied = ensemble.Apply();
        new LogAgreement(applied, _record.OrderedAt).Check(connections);
        new OutcomeAgreement(_record.History.Operations, connections).Check(applied, _record.Places);
        new ReapRules(applied).Check();
        new SessionTimes(applied, _record.Expiries, _record.DriftPpm).Check(connections);
    }

    /// <summary>
    /// Checks that every watch stream yielded every change after it was armed, once and in order, unless it reported
    /// that it coalesced changes. Call it when nothing happens any more, as a change that a live stream has not yielded
    /// counts as missing.
    /// </summary>
    /// <exception cref="CheckFailedException">A stream lacks a change, or yielded one that did not happen.</exception>
    public void WatchStreams()
    {
        if (_record.Ensemble is not { } ensemble)
            return;
        Change[] changes = [.. ensemble.Apply().SelectMany(applied => applied.Changes)];
        foreach (ObservedStream stream in _record.History.Streams)
            new StreamCompleteness(stream, changes).Check(!stream.HasEnded && _record.IsAlive(stream.Process));
    }

    /// <summary>
    /// Checks that every open watch stream has yielded the changes that are older than a given time. Streams whose
    /// client was not served without a break are left out. Call it at any moment, as often as you like.
    /// </summary>
    /// <param name="within">The longest delay of a stream. With 30 s there is room for slow messages.</param>
    /// <exception cref="CheckFailedException">A stream is not armed, or lacks a change.</exception>
    public void WatchStreams(TimeSpan within)
    {
        TimeSpan since = _record.Now - within.Finite();
        if (_record.Ensemble is not { } ensemble || since < TimeSpan.Zero)
            return;
        ObservedStream[] open =
            [.. _record.History.Streams.Where(stream => !stream.HasEnded && stream.OpenedAt <= since)];
        HashSet<string> served = [.. open.Select(stream => stream.Process).Distinct()
            .Where(process => _record.IsAwakeSince(process, since)
                && ConnectionHealth.IsServed(_record.Wire.Connections, process, since, _record.Now))];
        if (served.Count == 0)
            return;

        Change[] changes = [.. ensemble.Apply().SelectMany(applied => applied.Changes)];
        int last = _record.OrderedAt.FindLastIndex(at => at <= since);
        Zxid told = last < 0 ? Zxid.None : ensemble.Ordered[last].Zxid;
        foreach (ObservedStream stream in open.Where(stream => served.Contains(stream.Process)))
            new StreamCompleteness(stream, changes).Check(told);
    }
}
