using Coordination.Internal;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The syncs of clients, and the changes of members, that wait for the commit index of the leader. Only the core's
/// thread changes them.
/// </summary>
internal sealed class PendingSyncs(RaftCore core, ReplicaParts parts)
{
    private readonly Dictionary<long, object?> _origins = [];
    private readonly List<long> _failed = [];
    private long _lastChange; // Negative, because the numbers of clients are positive.

    public int Count => _origins.Count;

    /// <summary>Adds the sync of a client.</summary>
    public void Add(long number, object? origin)
    {
        if (PlantedBugs.IsOn(PlantedBugs.SyncsTooSoon))
            parts.Applier.Post(new ApplierMessage.Synced(origin, Index: 0));
        else
            Ask(number, origin);
    }

    public void Add(MemberChange change) => Ask(--_lastChange, change);

    public void OnReady(RaftOutput.ReadReady ready)
    {
        if (!_origins.Remove(ready.Token, out object? origin))
            return;
        if (origin is MemberChange change)
            change.KnownFrom = ready.Index;
        else
            parts.Applier.Post(new ApplierMessage.Synced(origin, ready.Index));
    }

    public void OnFailed(RaftOutput.ReadFailed failed) => _failed.Add(failed.Token);

    /// <summary>Asks again for those that have failed, if the core knows a leader.</summary>
    public void Repeat()
    {
        if (core.Leader == 0)
            return;
        foreach (long number in _failed)
            core.Step(new RaftInput.ReadIndex(number));
        _failed.Clear();
    }

    private void Ask(long number, object? origin)
    {
        _origins.Add(number, origin);
        core.Step(new RaftInput.ReadIndex(number));
    }
}
