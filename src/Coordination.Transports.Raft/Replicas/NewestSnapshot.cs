using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Loads the newest snapshot while the replica is created and its log is checked. A start needs all three, and each
/// takes long. If the log does not continue this snapshot, the result is not used.
/// </summary>
/// <remarks>
/// Under load, a million entries may follow the snapshot. In memory they would be larger than the tree. So most of the
/// committed ones are applied here, straight from the disk. The replica then starts as if it had a snapshot of that
/// tree, and takes a real one when it is due, or when a member needs it. If anything goes wrong on this way, the start
/// goes on with the whole log in memory, and reports the fault from there.
/// </remarks>
internal sealed class NewestSnapshot
{
    private readonly DataDirectory _directory;
    private readonly LogPosition _position;
    private readonly SnapshotPolicy _policy;
    private readonly bool _isAlone;
    private readonly Ahead<SegmentChain> _chain;
    private readonly Ahead<CommittedEntries?> _committed;
    private readonly Ahead<string?> _loaded; // Its result is the fault of the snapshot.
    private readonly Ahead<RestoredTree?> _replayed;
    private RestoredTree? _tree; // Only until the replay, so that one that fails leaves no tree behind.
    private volatile bool _isCancelled;

    private NewestSnapshot(DataDirectory directory, LogPosition position, SnapshotPolicy policy, bool isAlone)
    {
        (_directory, _position, _policy, _isAlone) = (directory, position, policy, isAlone);
        _chain = new(background: null, () => SegmentChain.Find(directory));
        _committed = new(background: null, FindCommitted);
        _loaded = new(background: null, Load);
        _replayed = new(directory.Options.Background, Replay);
    }

    /// <summary>
    /// The index up to which entries are applied here. The applier gets the later ones, and so the ensemble can tell
    /// their changes to clients that return.
    /// </summary>
    private long TreeIndex => _committed.TryGet(out CommittedEntries? committed) && committed is not null
        ? Math.Max(_position.Index, KeptBefore(committed.LastIndex))
        : _position.Index;

    /// <summary>Begins to load, in the background if there is a scheduler. Returns null without a snapshot.</summary>
    /// <param name="directory">The directory of the replica.</param>
    /// <param name="policy">Limits the entries that stay in memory.</param>
    /// <param name="isAlone">Whether there are no other replicas, which may need entries before the tree.</param>
    public static NewestSnapshot? Begin(DataDirectory directory, SnapshotPolicy policy, bool isAlone) =>
        directory.Snapshots.List() is [var position, ..] ? new(directory, position, policy, isAlone) : null;

    /// <summary>
    /// Opens the log. Much of it may lie before the tree. Those entries are kept only if the tree cannot be used.
    /// </summary>
    public WriteAheadLog OpenLog(out RecoveredLog recovered)
    {
        WriteAheadLog log = WriteAheadLog.Open(_directory, out recovered, _isAlone ? TreeIndex : KeptBefore(TreeIndex));
        if (FindFor(recovered) is not null)
            return log;

        log.Dispose();
        log = WriteAheadLog.Open(_directory, out RecoveredLog whole);
        recovered = whole with { Warning = recovered.Warning }; // The first opening has dropped a torn batch.
        return log;
    }

    /// <summary>Returns the tree if the snapshot is valid and a log continues the tree; else null.</summary>
    public RestoredTree? FindFor(RecoveredLog log) =>
        _replayed.TryGet(out RestoredTree? tree) && tree is not null && log.Holds(tree.Header.Position) ? tree : null;

    /// <summary>
    /// Returns the fault of the snapshot at a position; null if it has none, or if it is not this snapshot. Throws if
    /// loading this snapshot has thrown.
    /// </summary>
    public string? FaultOf(LogPosition position) => position == _position ? _loaded.Result : null;

    /// <summary>Ends the work after a failed start, so that the next attempt builds no second tree.</summary>
    public void Cancel()
    {
        _isCancelled = true;
        _replayed.TryGet(out _);
    }

    // The beginning of the entries that stay in memory before an index. 10,000 large writes would be gigabytes, so
    // their size is limited too. It is counted in whole segments.
    private long KeptBefore(long index)
    {
        long byCount = index - _policy.EntriesKept;
        return _chain.TryGet(out SegmentChain? chain)
            ? Math.Clamp(chain.FirstIndexWithin(_policy.BytesKept, before: index), byCount, index)
            : byCount; // Opening the log reports the fault.
    }

    private void ThrowIfCancelled()
    {
        if (_isCancelled)
            throw new OperationCanceledException();
    }

    private string? Load()
    {
        ThrowIfCancelled();
        using IStorageFile? file = _directory.Snapshots.Open(_position);
        if (file is null)
            return "it is gone.";
        _tree = RestoredTree.TryLoad(
            file, _position, _directory.Snapshots.Cluster, out string? fault, _directory.Options.Background,
            () => _isCancelled);
        return fault;
    }

    // Null if the entries must stay in memory. Without them, a member that lags needs a new snapshot, and the disk may
    // have no room for one.
    private CommittedEntries? FindCommitted()
    {
        SegmentChain chain = _chain.Result;
        using IStorageFile? file = _directory.Snapshots.Open(_position);
        long mostBytes = (file?.Length ?? 0) + chain.Lengths.Sum();
        return _isAlone || _directory.Storage.FreeBytes >= mostBytes ? new(_directory, chain.Segments) : null;
    }

    private RestoredTree? Replay()
    {
        RestoredTree? tree = _loaded.Result is null ? _tree : null;
        _tree = null;
        if (tree is null || TreeIndex == _position.Index || _committed.Result is not { } committed)
            return tree;
        var replay = new TreeReplay(tree, _directory.Options.Background);
        return committed.TryRead(_position, TreeIndex, Apply) ? replay.Result : null;

        void Apply(ReadOnlyMemory<Entry> entries)
        {
            ThrowIfCancelled();
            replay.Apply(entries);
        }
    }
}
