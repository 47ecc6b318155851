using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Writes images of the tree to the disk, while the tree continues to change.</summary>
/// <param name="files">The snapshots on the disk.</param>
/// <param name="bases">Has the tree of the newest base.</param>
/// <param name="written">Called for each snapshot that is durable, with its size or an estimate, in bytes.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The logger for snapshots that lack room on the disk, a file handle or memory.</param>
/// <param name="scheduler">The scheduler that runs the actor.</param>
/// <param name="fail">Called if the actor throws an exception.</param>
internal sealed partial class SnapshotTaker(
    SnapshotFiles files,
    BaseKeeper bases,
    Action<SnapshotHeader, long> written,
    TimeProvider time,
    ILogger logger,
    IWorkScheduler scheduler,
    Action<Exception> fail)
    : Actor<DueSnapshot>(scheduler, fail)
{
    // Without a snapshot, the log grows in memory and on the disk. The replica fails if that growth reaches this number
    // of due snapshots. Attempts for another member do not make the log longer.
    private const int MostMissed = 8;

    // The free room of a disk changes all the time. A gain counts if it is above the snapshot's size divided by this.
    private const int LeastGainDivisor = 8;

    private readonly SnapshotPace _pace = new(time);
    private LinkedSnapshotWriter? _linked;
    private volatile bool _isTaking;
    private volatile SnapshotShortage _shortage;
    private long _lastZxid;
    private long _tooFewBytes; // The most free room that is not worth another attempt.
    private double _missed;
    private int _chunks;

    /// <summary>Whether a snapshot is being written.</summary>
    public bool IsTaking => _isTaking;

    /// <summary>A number that changes whenever the writing goes on.</summary>
    public int Progress => Volatile.Read(ref _chunks);

    /// <summary>Whether the present snapshot, or else the last one, was told to hurry.</summary>
    public bool IsHurried => _pace.IsHurried;

    /// <summary>What the last snapshot has lacked.</summary>
    public SnapshotShortage Shortage => _shortage;

    /// <summary>Whether the last snapshot has lacked anything.</summary>
    public bool HasMissed => _shortage != SnapshotShortage.None;

    /// <summary>Whether the last snapshot has lacked room or a file handle.</summary>
    public bool LacksDisk => _shortage is SnapshotShortage.Room or SnapshotShortage.Handles;

    /// <summary>Whether the last snapshot has lacked room, and the disk has gained enough since then.</summary>
    public bool HasRoomAgain => _shortage == SnapshotShortage.Room && files.FreeBytes > Volatile.Read(ref _tooFewBytes);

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
    public void Take(in DueSnapshot due)
    {
        _isTaking = true;
        _pace.IsHurried = false;
        Post(due);
    }

    /// <summary>Writes the present snapshot without pauses.</summary>
    public void Hurry() => _pace.IsHurried = true;

    /// <summary>Notes that a snapshot from the leader has replaced the log. Earlier misses count no more.</summary>
    public void OnInstalled() => _shortage = SnapshotShortage.None;

    protected override void On(List<DueSnapshot> messages)
    {
        foreach (DueSnapshot due in messages)
        {
            bool isWritten = false;
            long bytes = 0;
            try
            {
                isWritten = TryWrite(due, out bytes);
                _shortage = SnapshotShortage.None;
            }
            catch (Exception error) when (SnapshotShortages.Of(error) is var shortage and not SnapshotShortage.None)
            {
                if (shortage == SnapshotShortage.Room)
                    Volatile.Write(ref _tooFewBytes, MeasureTooFewBytes(due.Bytes));
                if (shortage == SnapshotShortage.Memory)
                    bases.Forget();
                (_missed, _shortage) = ((HasMissed ? _missed : 0) + due.Growth, shortage);
                if (_missed >= MostMissed)
                    throw;
                Log.Missed(logger, error.Message);
            }

            _isTaking = false;
            if (!isWritten)
                continue;
            LastZxid = due.Image.Zxid.Value;
            written(due.Header, bytes); // Last, because it may start the next snapshot at once.
        }
    }

    private bool TryWrite(in DueSnapshot due, out long bytes)
    {
        _pace.Begin();
        if (due.MostChangedBytes is { } most)
        {
            bytes = due.Bytes;
            _linked ??= new LinkedSnapshotWriter(files, bases, time, IsOverAfterRest)
            {
                Damaged = fault => Log.BaseDamaged(logger, fault),
            };
            return _linked.TryWrite(new BaseTree(due.Header, due.Image), most);
        }

        using SnapshotFileWriter file = files.Create(due.Header.Position);
        bool isWhole = file.TryCommit(due.Header, due.Image, IsOverAfterRest);
        bytes = file.Length;
        return isWhole;
    }

    // The unfinished file is deleted by now. The present room was too little, even if the estimate says otherwise.
    private long MeasureTooFewBytes(long snapshotBytes)
    {
        long gain = snapshotBytes / LeastGainDivisor;
        return Math.Max(snapshotBytes, Math.Min(files.FreeBytes, long.MaxValue - gain) + gain);
    }

    private bool IsOverAfterRest()
    {
        Interlocked.Increment(ref _chunks);
        _pace.Rest();
        return IsOver;
    }
}
