namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Asks for a new snapshot when a member needs one, and the log continues none on the disk. Only the thread of the
/// <see cref="SnapshotSender"/> uses this class.
/// </summary>
internal sealed class SnapshotRequests(ReplicaParts parts, TimeProvider time)
{
    private const int MostDoublings = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    // The requests since the last transfer began. Each doubles the pause before the next one. They are counted anew if
    // a full disk gains room, or if snapshots succeed and the log's start moves: then writes have outdated them.
    private int _count;
    private long _requestedAt;
    private long _logStart;
    private long? _zxidBefore; // Of the newest snapshot at the last request; null after a transfer.

    /// <summary>Whether the snapshot of the last request has been written, and was not sent.</summary>
    public bool IsLastOutdated => IsAwaited && _zxidBefore < parts.Taker.LastZxid;

    // An attempt without room fills the disk for a moment. Handles and memory come back without a sign.
    private TimeSpan PresentPause =>
        Pause * (1 << (parts.Taker.Shortage is SnapshotShortage.Handles or SnapshotShortage.Memory ? 1 : _count));

    // A waiting member causes the next request as soon as it is due. After a longer time, the last one tells nothing.
    private bool IsAwaited => _zxidBefore is not null && time.GetElapsedTime(_requestedAt) < 2 * PresentPause;

    /// <summary>Notes that there was a snapshot to send.</summary>
    public void OnTransfer() => (_count, _zxidBefore) = (0, null);

    /// <summary>Notes where the log in memory begins. Returns whether the next request is due.</summary>
    public bool IsDue(long logStart)
    {
        if (logStart != _logStart && !parts.Taker.HasMissed)
            (_logStart, _count) = (logStart, 0);
        if (parts.Taker is { IsTaking: false, HasRoomAgain: true })
            _count = 0;
        return time.GetElapsedTime(_requestedAt) >= PresentPause;
    }

    /// <summary>Asks at once.</summary>
    public void Request()
    {
        (_requestedAt, _zxidBefore) = (time.GetTimestamp(), parts.Taker.LastZxid);
        _count = Math.Min(_count + 1, MostDoublings);
        parts.Applier.Post(ApplierMessage.TakeSnapshot.Instance);
    }
}
