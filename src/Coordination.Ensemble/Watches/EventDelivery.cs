using Coordination.Ensemble.Connections;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Watches;

namespace Coordination.Ensemble.Watches;

/// <summary>Sends the events of a change to the connections that may read the znode (CVE-2024-23944).</summary>
/// <param name="state">The state that has the connections.</param>
/// <param name="overrun">Collects the connections that take no more events.</param>
internal readonly struct EventDelivery(ServingState state, Stack<EnsembleConnection> overrun)
    : IWatchReceiver<EnsembleConnection>
{
    /// <summary>Cuts off the watchers for which the changes of a command would fire too many events.</summary>
    public void CutOffFlooded(ReadOnlySpan<Change> changes)
    {
        foreach (EnsembleConnection watcher in
            EventForecast.FindFlooded(state.Watches, changes, state.WaitingEvents.Most))
        {
            Refuse(watcher);
            state.Watches.DisarmAll(watcher);
        }
    }

    public void Fire(EnsembleConnection watcher, WatchEvent change, IReadOnlyList<Acl>? acl)
    {
        if (!MayLearn(watcher.Caller, acl))
            return;
        state.Counters.Events++;
        if (!watcher.IsOverrun && !watcher.Outbox.HasBudgetFor(1))
            Refuse(watcher);
        state.Enqueue(watcher, new OutboundItem(change));
        if (watcher.IsOverrun)
            overrun.Push(watcher);
    }

    public static bool MayLearn(Identities caller, IReadOnlyList<Acl>? acl) =>
        acl is null || ReferenceEquals(acl, Acl.Open) || AclRules.Allows(acl, Permissions.Read, caller);

    private void Refuse(EnsembleConnection watcher)
    {
        state.Refusals.AddWatcher("waiting events", state.WaitingEvents.Most);
        state.WaitingEvents.ExceededAt = state.Tree.LastZxid;
        state.CutOff(watcher);
    }
}
