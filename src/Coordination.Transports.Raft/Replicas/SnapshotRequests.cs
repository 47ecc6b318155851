using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Asks for a new snapshot when a member needs one, and the log continues none on the disk. Only the thread of the
/// <see cref="SnapshotSender"/> uses this class.
/// </summary>
internal sealed class SnapshotRequests(ReplicaParts parts, TimeProvider time)
{
    private const int MostDoublings = 5;

    // A shortage may pass. After this many requests, which take 12 s, another leader gets its chance.
    private const int RequestsBeforeHandOver = 2;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    // The requests since the last transfer began. Each doubles the pause before the next one. They are counted anew if
    // snapshots succeed and the log's start moves: then writes have outdated them.
    private int _count;
    private long _requestedAt;
    private long _logStart;
    private long _term;
    private int _countInTerm;
    private long? _zxidBefore; // Of the newest snapshot at the last request of this term; null after a transfer.

    /// <summary>Notes that there was a snapshot to send.</summary>
    public void OnTransfer() => (_count, _countInTerm, _zxidBefore) = (0, 0, null);

    /// <summary>Notes that there is none to send. Returns true if writes have outdated the requested one.</summary>
    public bool OnNone(long term, long logStart)
    {
        if (term != _term)
            (_term, _countInTerm, _zxidBefore) = (term, 0, null);
        if (logStart != _logStart && !parts.Taker.HasMissed)
            (_logStart, _count) = (logStart, 0);
        if (time.GetElapsedTime(_requestedAt) < Pause * (1 << _count))
            return false;

        if (parts.Taker is { HasMissed: true, IsTaking: false } && _countInTerm >= RequestsBeforeHandOver)
            parts.Core.Post(new CoreMessage(new RaftInput.TransferLeadership(0)));
        bool isOutdated = _zxidBefore < parts.Taker.LastZxid;
        Request();
        return isOutdated;
    }

    /// <summary>Asks at once.</summary>
    public void Request()
    {
        (_requestedAt, _zxidBefore) = (time.GetTimestamp(), parts.Taker.LastZxid);
        (_count, _countInTerm) = (Math.Min(_count + 1, MostDoublings), _countInTerm + 1);
        parts.Applier.Post(ApplierMessage.TakeSnapshot.Instance);
    }
}
