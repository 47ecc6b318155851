namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Decides when a leader lets another voter try, because a shortage keeps it from giving a member a snapshot. Only the
/// thread of the <see cref="SnapshotSender"/> uses this class.
/// </summary>
internal sealed class SnapshotHandOver(TimeProvider time)
{
    // A shortage may pass.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    // The other voters may have the same shortage.
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private (long First, long Last)? _refused;
    private (long Term, long At)? _attempt;

    /// <summary>Notes that there was a snapshot to send.</summary>
    public void OnTransfer() => _refused = null;

    /// <summary>Notes that a member needs a snapshot, and that a shortage is in the way.</summary>
    public void OnShortage()
    {
        // The core asks with each heartbeat. After a longer silence, the member has not waited all the time.
        long now = time.GetTimestamp();
        _refused = _refused is var (first, last) && time.GetElapsedTime(last) < Patience ? (first, now) : (now, now);
    }

    /// <summary>Returns true if it is time for the leader of this term to hand over.</summary>
    public bool TryBegin(long term)
    {
        if (_refused is not var (first, last) || time.GetElapsedTime(first, last) < Patience)
            return false;

        // In the same term the last attempt has failed, so no other voter has had its turn.
        if (_attempt is { } before && before.Term != term && time.GetElapsedTime(before.At) < Pause)
            return false;
        (_attempt, _refused) = ((term, time.GetTimestamp()), null);
        return true;
    }
}
