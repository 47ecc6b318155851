using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Loads the newest snapshot while the replica is created and its log is read. A start needs all three, and each takes
/// long. If the log does not continue this snapshot, the result is not used.
/// </summary>
internal sealed class NewestSnapshot
{
    private readonly DataDirectory _directory;
    private readonly LogPosition _position;
    private readonly Ahead<(RestoredTree? Tree, string? Fault)> _loaded;

    private NewestSnapshot(DataDirectory directory, LogPosition position)
    {
        (_directory, _position) = (directory, position);
        IWorkScheduler? background = directory.Options.Background;
        _loaded = new Ahead<(RestoredTree?, string?)>(background, () =>
        {
            using IStorageFile? file = directory.Snapshots.Open(position);
            string? fault = "it is gone.";
            RestoredTree? tree = file is null
                ? null
                : RestoredTree.TryLoad(file, position, directory.Snapshots.Cluster, out fault, background);
            return (tree, fault);
        });
    }

    /// <summary>Begins to load, in the background if there is a scheduler. Returns null without a snapshot.</summary>
    public static NewestSnapshot? Begin(DataDirectory directory) =>
        directory.Snapshots.List() is [var position, ..] ? new NewestSnapshot(directory, position) : null;

    /// <summary>
    /// Opens the log. Much of it may lie before this snapshot. Only a start from the older snapshot needs those
    /// entries, so they are kept only if this one cannot be used.
    /// </summary>
    /// <param name="entriesKept">The number of entries before the snapshot that other replicas may need.</param>
    /// <param name="recovered">The content of the log.</param>
    public WriteAheadLog OpenLog(int entriesKept, out RecoveredLog recovered)
    {
        WriteAheadLog log = WriteAheadLog.Open(_directory, out recovered, _position.Index - entriesKept);
        if (FindFor(recovered) is not null)
            return log;

        log.Dispose();
        log = WriteAheadLog.Open(_directory, out RecoveredLog whole);
        recovered = whole with { Warning = recovered.Warning }; // The first opening has dropped a torn batch.
        return log;
    }

    /// <summary>Returns the tree if the snapshot is valid and a log continues it; else null.</summary>
    public RestoredTree? FindFor(RecoveredLog log) =>
        log.Holds(_position) && _loaded.TryGet(out (RestoredTree? Tree, string?) loaded) ? loaded.Tree : null;

    /// <summary>
    /// Returns the fault of the snapshot at a position; null if it has none, or if it is not this snapshot. Throws if
    /// loading this snapshot has thrown.
    /// </summary>
    public string? FaultOf(LogPosition position) => position == _position ? _loaded.Result.Fault : null;
}
