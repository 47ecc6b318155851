using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The log of a replica. When a method returns, everything that it wrote is durable. The log belongs to one thread, and
/// blocks it. After a failure it accepts no more writes, because the content of the disk is unknown.
/// </summary>
internal sealed class WriteAheadLog : IDisposable
{
    private readonly DataDirectory _directory;
    private readonly DurableMark _mark;
    private readonly SegmentPreparer _preparer;
    private readonly SegmentGuard _guard;
    private readonly List<SegmentHeader> _segments;
    private readonly BatchWriter _batch = new();
    private SegmentWriter _current;
    private LogState _state;
    private long _lastBatch;

    // Set by a repeated snapshot. A retry without a write before it could call for the same snapshot for ever.
    private bool _retriesAfterWrite;

    // Set during a write. An exception leaves it set.
    private bool _isBroken;

    private WriteAheadLog(DataDirectory directory, DurableMark mark, SegmentPreparer preparer, LogRecovery recovery)
    {
        _directory = directory;
        _mark = mark;
        _preparer = preparer;
        _guard = new SegmentGuard(directory.Storage, directory.Options.Time);
        _segments = recovery.Segments;
        _state = recovery.State;
        _lastBatch = recovery.Newest.LastBatch;
        if (recovery.IsTorn)
            TornSegments.DeleteOld(directory.Storage);
        preparer.Require(recovery.Image.Length + Batch.EndBytes);
        if (recovery.IsTorn)
            TornSegments.Keep(directory.Storage, recovery.Newest);

        // The data of a killed process may be only in the page cache. After a failed sync it can still be read, but is
        // not on the disk. So the data is written again, to a new file.
        _current = preparer.Start(_segments[^1], recovery.Image);
    }

    /// <summary>The last position of the log.</summary>
    public LogPosition Last => _state.Last;

    /// <summary>
    /// The reason why the next segment could not be prepared, most likely a disk that is nearly full; null if there is
    /// no problem. The log continues until the present segment ends.
    /// </summary>
    public StorageException? Shortage => _preparer.Failure;

    /// <inheritdoc cref="SegmentPreparer.Breakage" />
    public StorageException? Breakage => _preparer.Breakage;

    /// <summary>Opens the log of a member, and makes its content durable.</summary>
    /// <param name="directory">The directory of the log.</param>
    /// <param name="recovered">The content.</param>
    /// <param name="firstNeeded">The content may begin at this entry, because the caller has a snapshot.</param>
    public static WriteAheadLog Open(DataDirectory directory, out RecoveredLog recovered, long firstNeeded = 0)
    {
        if (!directory.Identity.HasJoined)
            throw new InvalidOperationException("The replica has not joined a cluster, so it has no log.");
        DurableMark mark = DurableMark.Open(directory.Storage);
        var preparer = new SegmentPreparer(directory);
        WriteAheadLog? log = null;
        try
        {
            LogRecovery recovery = LogRecovery.Read(directory, mark.Batch, firstNeeded);
            log = new WriteAheadLog(directory, mark, preparer, recovery);
            log.Resume(recovery);
            recovered = recovery.ToLog();
            return log;
        }
        catch
        {
            log?._current.Dispose();
            preparer.Dispose();
            mark.Dispose();
            throw;
        }
    }

    /// <summary>Writes the data of the core. It needs one sync, or more if it fills a segment.</summary>
    public void Append(in LogWrite write) => Append(new ReadOnlySpan<LogWrite>(in write));

    /// <summary>Writes the data of several writes in order, as one.</summary>
    public void Append(ReadOnlySpan<LogWrite> writes)
    {
        ThrowIfBroken();
        long bytes = Batch.HeaderBytes;
        long last = _state.Last.Index;
        foreach (ref readonly LogWrite write in writes)
            bytes += write.Measure(ref last);

        _isBroken = true;
        if (bytes > _current.Room && bytes <= _directory.Options.SegmentRoom)
            StartSegment(0);
        foreach (ref readonly LogWrite write in writes)
            Put(write);
        Flush();
        _guard.CheckIfDue(_segments[^1]);
        if (_retriesAfterWrite)
            RetryNextSegment(hasRoom: false);
        _isBroken = false;
    }

    /// <summary>
    /// Notes that a snapshot at a position of the log is durable. Deletes the data that neither this snapshot nor the
    /// one before needs. A snapshot that is older than the last one is ignored, because another one was installed while
    /// it was written. If the last one was found damaged and set aside, older data stays until there are two new
    /// snapshots. Without a free file handle nothing is noted, and the data stays until a later snapshot.
    /// </summary>
    public void SnapshotAt(LogPosition position)
    {
        ThrowIfBroken();
        ArgumentOutOfRangeException.ThrowIfGreaterThan(position.Index, _state.Last.Index);
        LogPosition last = _state.NewerSnapshot;
        _retriesAfterWrite |= position.Index == last.Index;
        if (position.Index <= last.Index || TryList(_directory.Snapshots.List) is not { } whole)
            return;
        LogPosition before = whole.FirstOrDefault(snapshot => snapshot.Index < position.Index);
        bool isLastMissing = last.Index > 0 && !whole.Contains(last);
        if (isLastMissing && before.Index < last.Index)
            return;

        _isBroken = true;
        if (isLastMissing)
            PutSnapshot(before);
        PutSnapshot(position);
        if (PlantedBugs.IsOn(PlantedStorageBugs.CutsLogEarly))
            DeleteUnneeded();
        Flush();
        RetryNextSegment(hasRoom: DeleteUnneeded());
        _isBroken = false;
    }

    /// <summary>
    /// Notes that a snapshot from another replica is durable and replaces all entries. The next entry follows it.
    /// </summary>
    public void InstalledAt(LogPosition position)
    {
        ThrowIfBroken();
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(position.Index, _state.NewerSnapshot.Index);
        _isBroken = true;
        Reserve(RecordHeader.Size + RecordHeader.SnapshotBytes, 1);
        _batch.Snapshot(RecordType.InstalledAt, position);
        _state.InstallSnapshot(position);
        Flush();
        DeleteUnneeded();
        _isBroken = false;
    }

    public void Dispose()
    {
        _isBroken = true;
        _preparer.Dispose();
        _current.Dispose();
        _mark.Dispose();
    }

    private void Resume(LogRecovery recovery)
    {
        _mark.Write(_lastBatch, recovery.Image.Length);
        if (recovery.Newest.IsEnded)
            Continue();
        else
            _preparer.Begin();
        DeleteUnneeded();
    }

    // The log stays behind the newer snapshot. If the disk is still full, the new failure brings the next snapshot,
    // which frees it.
    private void RetryNextSegment(bool hasRoom)
    {
        _retriesAfterWrite = false;
        bool canFreeMore = _segments.Count > 1 && _segments[1].State.Last.Index <= _state.NewerSnapshot.Index;
        if (Shortage is not null && (hasRoom || canFreeMore || _state.OlderSnapshot.Index == 0))
            _preparer.Begin();
    }

    private void ThrowIfBroken()
    {
        if (Breakage is { } breakage)
            throw breakage;
        if (_isBroken)
        {
            throw new StorageException(StorageFault.Failed,
                $"{_directory.Storage.Locate(_segments[^1].Name)} accepts no more writes: an earlier one failed.");
        }
    }

    private void Put(in LogWrite write)
    {
        // The hard state and the truncation are in the same batch as the first entry. So a log that ends after any
        // batch has a state that the core has had.
        ReadOnlySpan<Entry> entries = write.Entries.Span;
        Reserve(BatchWriter.MostFixedBytes + (entries.Length > 0 ? BatchWriter.BytesOf(entries[0]) : 0), 3);
        if (write.TruncateFrom is { } from && from <= _state.Last.Index)
        {
            if (!PlantedBugs.IsOn(PlantedStorageBugs.ForgetsTruncation))
                _batch.Truncate(from);
            _state.Truncate(from);
        }

        if (write.HardState is { } hardState
            && !(entries.IsEmpty && PlantedBugs.IsOn(PlantedStorageBugs.ForgetsVotes)))
        {
            _batch.HardState(hardState);
            _state.HardState = hardState;
        }

        foreach (Entry entry in entries)
        {
            Reserve(BatchWriter.BytesOf(entry), 1);
            _batch.Entry(entry);
            _state.Last = entry.Position;
        }
    }

    private void PutSnapshot(LogPosition position)
    {
        Reserve(RecordHeader.Size + RecordHeader.SnapshotBytes, 1);
        _batch.Snapshot(RecordType.SnapshotAt, position);
        _state.TakeSnapshot(position);
    }

    /// <summary>
    /// Makes room for records in the batch. If needed, it writes the present records and starts a segment.
    /// </summary>
    private void Reserve(int bytes, int count)
    {
        if (_batch.Length + bytes <= _current.Room && _batch.Count + count <= Batch.MostRecords)
            return;
        Flush();
        if (_batch.Length + bytes > _current.Room)
            StartSegment(_batch.Length + bytes);
    }

    private void Flush()
    {
        if (_batch.Count == 0)
            return;
        _lastBatch++;
        if (PlantedBugs.IsOn(PlantedStorageBugs.MarksAhead))
            _mark.Write(_lastBatch, 0);
        long end = _current.Write(_batch, _lastBatch);
        _mark.Write(_lastBatch, end);
        _batch.Clear();
    }

    // The new segment is ready before the old one ends. So a full disk is noticed before anything is half written.
    private void StartSegment(int room)
    {
        _guard.Check(_segments[^1]);
        _preparer.Require(SegmentHeader.Size + Batch.Align(room) + Batch.EndBytes);
        _batch.End();
        Flush();
        Continue();
    }

    private void Continue()
    {
        _preparer.Require(SegmentHeader.Size + Batch.EndBytes);
        SegmentHeader last = _segments[^1];
        SegmentHeader next = last with
        {
            Number = last.Number + 1,
            Nonce = _directory.Options.NewNonce(),
            LastBatch = _lastBatch,
            State = _state,
        };
        _current.Dispose();
        _current = _preparer.Start(next, new byte[SegmentHeader.Size]);
        _segments.Add(next);
        _preparer.Begin();
    }

    /// <summary>Deletes what neither of the two snapshots needs. Returns whether segments were deleted.</summary>
    private bool DeleteUnneeded()
    {
        // What is behind the older snapshot stands in the last segment that begins before it, and in later ones.
        long needed = PlantedBugs.IsOn(PlantedStorageBugs.KeepsOneSnapshot)
            ? _state.NewerSnapshot.Index : _state.OlderSnapshot.Index;
        int first = Math.Max(0, _segments.FindLastIndex(segment => segment.State.Last.Index <= needed));
        if (TryList(() => ListUnneeded(_segments[first])) is not { } unneeded)
            return false; // The next snapshot finds these files again.
        _segments.RemoveRange(0, first);
        Delete(unneeded);
        try
        {
            _directory.Snapshots.Bases.DeleteUnlinkedBefore(_state.OlderSnapshot, Delete);
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            // The next snapshot finds these files again.
        }

        return first > 0;
    }

    // Writes wait while the room is freed, so do that here only if the disk is nearly full.
    private void Delete(List<string> names)
    {
        if (Shortage is null)
            _directory.Storage.DeleteWithoutWaiting(names);
        else
            names.ForEach(_directory.Storage.Delete);
    }

    private List<string> ListUnneeded(SegmentHeader firstNeeded) =>
    [
        .. _directory.Snapshots.NamesBefore(_state.OlderSnapshot),
        .. _directory.Storage.List(SegmentName.Directory)
            .Where(file => SegmentName.FirstBatch(file) <= firstNeeded.LastBatch)
            .Select(file => $"{SegmentName.Directory}/{file}"),
    ];

    /// <summary>Lists files. Returns null if the process has no free file handle for that.</summary>
    private static T? TryList<T>(Func<T> list)
        where T : class
    {
        try
        {
            return list();
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            return null;
        }
    }
}
