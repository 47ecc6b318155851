using System.Diagnostics.CodeAnalysis;
using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// One transfer of a snapshot, on the leader. On a fast link a few parts are on their way at once. One at a time would
/// be slower than the writes if the link is also distant, and the receiver would never catch up. If a part takes more
/// than 150 ms, the parts stay single.
/// </summary>
/// <param name="term">The leader's term.</param>
/// <param name="position">The position of the snapshot.</param>
/// <param name="file">The snapshot.</param>
/// <param name="time">The clock.</param>
internal sealed class OutgoingSnapshot(long term, LogPosition position, IReadableFile file, TimeProvider time)
{
    public const int MostUnconfirmedParts = 4;

    // Heartbeats wait behind the parts. This is well below an election time-out at the default tick.
    private static readonly TimeSpan LongestQueue = TimeSpan.FromMilliseconds(300);

    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private readonly long _begun = time.GetTimestamp();
    private long _sentBytes;

    /// <summary>See <see cref="PartSizes"/>.</summary>
    public int PartBytes { get; init; } = PartSizes.MostBytes;

    /// <summary>The offset at which it continues an interrupted transfer; 0 for a new one.</summary>
    public long FirstOffset
    {
        get;
        private init => field = ConfirmedBytes = _sentBytes = value;
    }

    /// <summary>How often in a row it was continued without a confirmation.</summary>
    public int VainAttempts { get; private set; }

    public long Term => term;

    public LogPosition Position => position;

    public IReadableFile File => file;

    /// <summary>When the receiver has last asked, as a timestamp.</summary>
    public long Asked { get; set; }

    /// <summary>When the receiver has last asked, or said that the transfer goes on, as a timestamp.</summary>
    public long Noticed { get; set; }

    /// <summary>The length of the file; 0 until it is known.</summary>
    public long Bytes { get; set; }

    public long ConfirmedBytes { get; private set; }

    /// <summary>Whether the receiver has last said that it has nothing of this snapshot.</summary>
    public bool IsDropped { get; set; }

    /// <summary>
    /// The time from <see cref="Asked"/> to the next attempt, if this one is dropped. It grows with the length of this
    /// one, so a receiver with a full disk does not keep the link busy.
    /// </summary>
    public TimeSpan PauseAfterDrop => TimeSpan.FromTicks(
        Math.Clamp(4 * time.GetElapsedTime(_begun, Asked).Ticks, ShortestPause.Ticks, LongestPause.Ticks));

    /// <summary>
    /// Whether the next answer follows the check of a large snapshot. That takes seconds for a million znodes.
    /// </summary>
    public bool AwaitsCheck => Bytes > PartSizes.MostBytes && Bytes - ConfirmedBytes <= PartBytes;

    /// <summary>As many parts as pass in <see cref="LongestQueue"/> at the speed so far, and at least one.</summary>
    private int Window => (int)Math.Clamp(
        LongestQueue.Ticks * ((ConfirmedBytes - FirstOffset) / PartBytes)
            / Math.Max(1, time.GetElapsedTime(_begun).Ticks),
        1,
        MostUnconfirmedParts);

    /// <summary>Returns a transfer that continues this one, and takes over its file.</summary>
    public OutgoingSnapshot Resume(long presentTerm, int mostPartBytes) => new(presentTerm, position, file, time)
    {
        PartBytes = Math.Min(PartBytes, mostPartBytes),
        FirstOffset = ConfirmedBytes,
        VainAttempts = VainAttempts + 1,
    };

    /// <summary>
    /// Whether an offset confirms a further part. The first confirmation does not count: it may be the late answer to
    /// the interrupted transfer.
    /// </summary>
    public bool Advances(long offset) => ConfirmedBytes > FirstOffset && offset > ConfirmedBytes;

    /// <summary>Notes that the receiver has all bytes before an offset.</summary>
    public void Confirm(long offset)
    {
        if (offset > ConfirmedBytes && offset <= _sentBytes) // Any other one answers an earlier transfer.
            (ConfirmedBytes, VainAttempts) = (offset, 0);
    }

    /// <summary>Reads the next part; false if all are sent, or if too many are unconfirmed.</summary>
    public bool TryReadPart([NotNullWhen(true)] out PeerMessage.SnapshotPart? part)
    {
        part = null;
        if (_sentBytes >= Math.Min(Bytes, ConfirmedBytes + (Window * PartBytes)))
            return false;
        byte[] bytes = new byte[Math.Min(PartBytes, Bytes - _sentBytes)];
        int read = file.Read(_sentBytes, bytes);
        part = new PeerMessage.SnapshotPart(term, position, _sentBytes, Bytes, bytes.AsMemory(0, read));
        _sentBytes += bytes.Length;
        return true;
    }
}
