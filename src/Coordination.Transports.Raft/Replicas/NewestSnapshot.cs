using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Loads the newest snapshot while the replica is created and its log is checked. A start needs all three, and each
/// takes long. If the log does not continue this snapshot, the result is not used.
/// </summary>
/// <remarks>
/// Under load, a million entries may follow the snapshot. In memory they would be larger than the tree. So most of the
/// committed ones are applied here, straight from the disk. The replica then starts as if it had a snapshot of that
/// tree, and takes a real one when it is due, or when a member needs it.
/// </remarks>
internal sealed class NewestSnapshot
{
    private readonly DataDirectory _directory;
    private readonly LogPosition _position;
    private readonly int _entriesKept;
    private readonly Ahead<CommittedEntries?> _committed;
    private readonly Ahead<(RestoredTree? Tree, string? Fault)> _loaded;

    private NewestSnapshot(DataDirectory directory, LogPosition position, int entriesKept)
    {
        (_directory, _position, _entriesKept) = (directory, position, entriesKept);
        _committed = new Ahead<CommittedEntries?>(background: null, FindCommitted);
        _loaded = new Ahead<(RestoredTree?, string?)>(directory.Options.Background, Load);
    }

    /// <summary>The index of the tree. The later entries go the usual way, so their changes reach watches.</summary>
    private long TreeIndex => Math.Max(_position.Index, (_committed.Result?.LastIndex ?? 0) - _entriesKept);

    /// <summary>Begins to load, in the background if there is a scheduler. Returns null without a snapshot.</summary>
    /// <param name="directory">The directory of the replica.</param>
    /// <param name="entriesKept">See <see cref="SnapshotPolicy.EntriesKept"/>.</param>
    public static NewestSnapshot? Begin(DataDirectory directory, int entriesKept) =>
        directory.Snapshots.List() is [var position, ..] ? new NewestSnapshot(directory, position, entriesKept) : null;

    /// <summary>
    /// Opens the log. Much of it may lie before the tree. Those entries are kept only if the tree cannot be used.
    /// </summary>
    /// <param name="isAlone">Whether there are no other replicas, which may need entries before the tree.</param>
    /// <param name="recovered">The content of the log.</param>
    public WriteAheadLog OpenLog(bool isAlone, out RecoveredLog recovered)
    {
        WriteAheadLog log = WriteAheadLog.Open(_directory, out recovered, TreeIndex - (isAlone ? 0 : _entriesKept));
        if (FindFor(recovered) is not null)
            return log;

        log.Dispose();
        log = WriteAheadLog.Open(_directory, out RecoveredLog whole);
        recovered = whole with { Warning = recovered.Warning }; // The first opening has dropped a torn batch.
        return log;
    }

    /// <summary>Returns the tree if the snapshot is valid and a log continues the tree; else null.</summary>
    public RestoredTree? FindFor(RecoveredLog log) =>
        _loaded.TryGet(out (RestoredTree? Tree, string?) loaded) && loaded.Tree is { } tree
        && log.Holds(tree.Header.Position) ? tree : null;

    /// <summary>
    /// Returns the fault of the snapshot at a position; null if it has none, or if it is not this snapshot. Throws if
    /// loading this snapshot has thrown.
    /// </summary>
    public string? FaultOf(LogPosition position) => position == _position ? _loaded.Result.Fault : null;

    private (RestoredTree?, string?) Load()
    {
        IWorkScheduler? background = _directory.Options.Background;
        RestoredTree? tree = null;
        string? fault = "it is gone.";
        using (IStorageFile? file = _directory.Snapshots.Open(_position))
        {
            if (file is not null)
                tree = RestoredTree.TryLoad(file, _position, _directory.Snapshots.Cluster, out fault, background);
        }

        return (tree is null ? null : TryReplay(tree), fault);
    }

    private CommittedEntries? FindCommitted()
    {
        try
        {
            return new CommittedEntries(_directory, SegmentChain.Find(_directory).Segments);
        }
        catch (StorageException)
        {
            return null; // Opening the log reports it.
        }
    }

    private RestoredTree? TryReplay(RestoredTree tree)
    {
        if (_committed.Result is not { } committed || TreeIndex == _position.Index)
            return tree;
        try
        {
            var replay = new TreeReplay(tree);
            return committed.TryRead(_position, TreeIndex, replay.Apply) ? replay.Result : null;
        }
        catch (StorageException)
        {
            return null; // The start goes on with the whole log, and reports what is wrong with it.
        }
    }
}
