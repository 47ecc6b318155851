using Coordination.Transports.Raft.Storage;
using Coordination.Tree;

namespace Coordination.Transports.Raft.Backups;

/// <summary>
/// The tree that a new cluster begins with, if it does not begin with an empty one. It comes from a backup or from
/// ZooKeeper's files. Until the cluster is founded, each founder has it in its directory as the file <c>founding</c>,
/// in the format of a backup. From the beginning of a restoration or an import until its end, the file has another
/// name. If the process is killed meanwhile, that name keeps a replica from founding an empty cluster instead.
/// </summary>
internal static class FoundingTree
{
    private const string Name = "founding";
    private const string UnfinishedName = "founding.tmp";

    /// <summary>Locks a directory that no replica has used. Creates it if it does not exist.</summary>
    /// <exception cref="StorageException">The directory has the data of a replica, or is in use.</exception>
    public static IDisposable Claim(IStorage storage)
    {
        IDisposable held = DataDirectory.Hold(storage);
        if (!DataDirectory.IsUsed(storage))
            return held;
        held.Dispose();
        string advice = DataDirectory.AdviseOnEmptying(storage);
        throw new StorageException(StorageFault.Foreign,
            $"{storage.Locate("")} already holds the data of a replica. It must be empty.{advice}");
    }

    /// <summary>Whether a directory has a tree.</summary>
    public static bool Exists(IStorage storage) => storage.List("").Contains(Name);

    /// <summary>
    /// Begins the file in a claimed directory. Disposing deletes it, unless it was written. An earlier tree is deleted
    /// now, or it would found the cluster if this one fails.
    /// </summary>
    public static SnapshotFileWriter Begin(IStorage storage)
    {
        var file = new SnapshotFileWriter(storage, directory: "", UnfinishedName, Name);
        try
        {
            storage.SyncDirectory("");
            if (Exists(storage))
            {
                storage.Delete(Name);
                storage.SyncDirectory("");
            }

            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Throws if the filling of a new directory has begun, and has not ended.</summary>
    public static void RefuseUnfinished(IStorage storage)
    {
        if (storage.List("").Contains(UnfinishedName))
        {
            throw new StorageException(StorageFault.Foreign, // Not damaged: there is nothing to salvage or replace.
                $"{storage.Locate(UnfinishedName)} is left from a restoration, an import or a salvage that did not "
                + "end. Repeat it, or delete the file to begin without its data.");
        }
    }

    /// <summary>Writes the tree to the file of <see cref="Begin"/>. Returns when it is durable.</summary>
    public static void Write(SnapshotFileWriter file, ZnodeTree tree, CancellationToken cancellationToken = default)
    {
        tree.ForgetServers();
        if (!file.TryWrite(tree.Capture(), () => cancellationToken.IsCancellationRequested))
            throw new OperationCanceledException(cancellationToken);
        file.Commit();
    }

    /// <summary>Reads the tree. Returns null if there is none; the cluster then begins with an empty tree.</summary>
    public static ZnodeTree? Load(IStorage storage)
    {
        using IStorageFile? file = storage.Open(Name);
        if (file is null)
            return null;
        var backup = new BackupReader(storage.Locate(Name));
        byte[] piece = new byte[BackupReader.PieceBytes];
        long offset = 0;
        for (int read; (read = file.Read(offset, piece)) > 0; offset += read)
            backup.Read(piece.AsSpan(0, read));
        return backup.Finish();
    }

    /// <summary>Deletes the file after the founding, because the first snapshot of the cluster has the tree.</summary>
    public static void Forget(IStorage storage)
    {
        // An earlier version has started replicas beside an unfinished file.
        foreach (string name in storage.List("").Where(name => name is Name or UnfinishedName))
            storage.Delete(name);
    }
}
