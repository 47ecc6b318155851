using Coordination.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;

namespace Coordination.Transports.Raft.Backups;

/// <summary>
/// Takes the tree from the directory of a stopped replica. It applies the whole log. A replica learns of a commit only
/// after it has the entry, and stores that knowledge only with later entries. So the last answered writes look like
/// unanswered ones there. An unanswered write has an unknown outcome, and may happen.
/// </summary>
internal static class Salvage
{
    /// <summary>Fills an empty directory from the newest log. Returns the zxid of the last command.</summary>
    public static Zxid Fill(IStorage empty, params IReadOnlyList<IStorage> survivors)
    {
        using IDisposable held = FoundingTree.Claim(empty);
        using SnapshotFileWriter founding = FoundingTree.Begin(empty);
        ZnodeTree tree = ReadTree(survivors is [var only] ? only : FindNewest(survivors));
        FoundingTree.Write(founding, tree);
        return tree.LastZxid;
    }

    // By the rule of elections (Raft paper §5.4.1): the later term of the last entry, and then the longer log.
    private static IStorage FindNewest(IReadOnlyList<IStorage> survivors)
    {
        Guid? cluster = null;
        return survivors.MaxBy(survivor =>
        {
            using DataDirectory directory = Open(survivor);
            if ((cluster ??= directory.Identity.ClusterId) != directory.Identity.ClusterId)
            {
                throw new StorageException(StorageFault.Foreign,
                    $"{survivor.Locate("")} belongs to another cluster than {survivors[0].Locate("")}.");
            }

            LogPosition newest = NewestSnapshotOf(directory);
            RecoveredLog log = ReadLog(directory, newest.Index);
            if (!Overtakes(newest, log))
                return (log.Last.Term, log.Last.Index);
            LoadOrRefuse(directory.Snapshots, newest); // It sets the rank, so it must not be a stray file.
            return (newest.Term, newest.Index);
        })!; // Not null: there are several.
    }

    private static DataDirectory Open(IStorage survivor)
    {
        if (survivor.List(SegmentName.Directory).Any())
            DurableMark.ReadForSalvage(survivor); // Before the lock, which is a file too.
        try
        {
            return DataDirectory.OpenJoined(survivor);
        }
        catch (StorageException error) when (error.Fault == StorageFault.InUse)
        {
            throw new StorageException(error.Fault,
                $"{survivor.Locate("")} is in use by a replica or by another salvage. "
                + "Stop that replica, or try again when that salvage has ended.",
                error);
        }
    }

    private static RecoveredLog ReadLog(DataDirectory directory, long firstNeeded) =>
        LogRecovery.ReadEnd(directory, DurableMark.ReadForSalvage(directory.Storage), firstNeeded).ToLog();

    private static ZnodeTree ReadTree(IStorage survivor)
    {
        using DataDirectory directory = Open(survivor);
        LogPosition newest = NewestSnapshotOf(directory);
        RecoveredLog log = ReadLog(directory, newest.Index);
        if (Overtakes(newest, log))
            return LoadOrRefuse(directory.Snapshots, newest);
        RestoredTree? restored = log.Holds(newest) ? RestoredTree.TryLoad(directory.Snapshots, newest, out _) : null;
        if (restored is null)
            log = ReadLog(directory, firstNeeded: 0);
        if (log.Last.Index == 0)
            throw new StorageException(StorageFault.Foreign, $"{survivor.Locate("")} has not got any data yet.");
        restored ??= RestoredTree.Load(directory, log, SnapshotCheck.Refuse, newest: null, told: null);
        return LaterVersion.Read(survivor.Locate(SegmentName.Directory), () =>
        {
            new TreeReplay(restored).Apply(log.After(restored.Header.Position).Span);
            return restored.Tree;
        });
    }

    private static LogPosition NewestSnapshotOf(DataDirectory directory) =>
        directory.Snapshots.List() is [var newest, ..] ? newest : default;

    /// <summary>
    /// Whether a snapshot has committed entries that the log lacks. It has come from a leader and was not installed
    /// yet, or the end of the log is lost. A replica would get these entries again, but there is no leader any more.
    /// </summary>
    private static bool Overtakes(LogPosition snapshot, RecoveredLog log) =>
        snapshot.Index >= log.Start.Index && !log.Holds(snapshot);

    private static ZnodeTree LoadOrRefuse(SnapshotFiles files, LogPosition position)
    {
        try
        {
            return RestoredTree.Load(files, position).Tree;
        }
        catch (StorageException error) when (error.Fault == StorageFault.Damaged)
        {
            throw new StorageException(error.Fault,
                $"{error.Message} It has writes that the log lacks. "
                + "Copy it again, or move the .snap file away to accept the loss.",
                error);
        }
    }
}
