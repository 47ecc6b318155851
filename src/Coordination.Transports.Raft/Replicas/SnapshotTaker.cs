using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Writes images of the tree to the disk, while the tree continues to change.</summary>
/// <param name="files">The snapshots on the disk.</param>
/// <param name="written">Called for each snapshot that is durable, with its size in bytes.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The logger for snapshots that lack room on the disk, a file handle or memory.</param>
/// <param name="scheduler">The scheduler that runs the actor.</param>
/// <param name="fail">Called if the actor throws an exception.</param>
internal sealed partial class SnapshotTaker(
    SnapshotFiles files,
    Action<SnapshotHeader, long> written,
    TimeProvider time,
    ILogger logger,
    IWorkScheduler scheduler,
    Action<Exception> fail)
    : Actor<(SnapshotHeader Header, TreeImage Image, double Growth)>(scheduler, fail)
{
    // Without a snapshot, the log grows in memory and on the disk. The replica fails if that growth reaches this number
    // of due snapshots. Attempts for another member do not make the log longer.
    private const int MostMissed = 8;

    private readonly SnapshotPace _pace = new(time);
    private volatile bool _isTaking;
    private volatile bool _hasMissed;
    private volatile bool _lacksDisk;
    private long _lastZxid;
    private double _missed;
    private int _chunks;

    /// <summary>Whether a snapshot is being written.</summary>
    public bool IsTaking => _isTaking;

    /// <summary>A number that changes whenever the writing goes on.</summary>
    public int Progress => Volatile.Read(ref _chunks);

    /// <summary>Whether the present snapshot, or else the last one, was told to hurry.</summary>
    public bool IsHurried => _pace.IsHurried;

    /// <summary>Whether the last snapshot has lacked room, a file handle or memory.</summary>
    public bool HasMissed => _hasMissed;

    /// <summary>Whether the last snapshot has lacked room or a file handle.</summary>
    public bool LacksDisk => _lacksDisk;

    /// <inheritdoc cref="SnapshotPace.IsInLull"/>
    public bool IsInLull
    {
        get => _pace.IsInLull;
        set => _pace.IsInLull = value;
    }

    /// <summary>The last zxid in the newest snapshot; -1 if there is none.</summary>
    public long LastZxid
    {
        get => Volatile.Read(ref _lastZxid);
        set => Volatile.Write(ref _lastZxid, value);
    }

    /// <summary>Starts to write a snapshot.</summary>
    /// <param name="header">Its header.</param>
    /// <param name="image">The tree.</param>
    /// <param name="growth">How far the log has grown since the last attempt: from 0, to 1 if this one is due.</param>
    public void Take(SnapshotHeader header, TreeImage image, double growth)
    {
        _isTaking = true;
        _pace.IsHurried = false;
        Post((header, image, growth));
    }

    /// <summary>Writes the present snapshot without pauses.</summary>
    public void Hurry() => _pace.IsHurried = true;

    protected override void On(List<(SnapshotHeader Header, TreeImage Image, double Growth)> messages)
    {
        foreach ((SnapshotHeader header, TreeImage image, double growth) in messages)
        {
            bool isWritten = false;
            long bytes = 0;
            try
            {
                isWritten = TryWrite(header, image, out bytes);
                (_missed, _hasMissed, _lacksDisk) = (0, false, false);
            }
            catch (Exception error) when (error is OutOfMemoryException
                or StorageException { Fault: StorageFault.Full } or StorageException { LacksHandles: true })
            {
                (_missed, _hasMissed, _lacksDisk) = (_missed + growth, true, error is StorageException);
                if (_missed >= MostMissed)
                    throw;
                Log.Missed(logger, error.Message); // The log has reserved its room, and continues.
            }

            _isTaking = false;
            if (!isWritten)
                continue;
            LastZxid = image.Zxid.Value;
            written(header, bytes); // Last, because it may start the next snapshot at once.
        }
    }

    private bool TryWrite(SnapshotHeader header, TreeImage image, out long bytes)
    {
        using SnapshotFileWriter file = files.Create(header.Position);
        file.Write(header.ToBytes());
        _pace.Begin();
        bool isWhole = file.TryWrite(image, IsOverAfterRest);
        if (isWhole)
            file.Commit();
        bytes = file.Length;
        return isWhole;
    }

    private bool IsOverAfterRest()
    {
        Interlocked.Increment(ref _chunks);
        _pace.Rest();
        return IsOver;
    }
}
