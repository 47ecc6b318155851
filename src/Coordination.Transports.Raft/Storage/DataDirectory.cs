using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Imports;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The directory of one replica, locked until it is disposed. It has the files <c>replica</c> (the identity),
/// <c>lock</c>, <c>mark</c> and <c>tick</c>, and the directories <c>log/</c> and <c>snap/</c>.
/// </summary>
internal sealed class DataDirectory : IDisposable
{
    private const string IdentityName = "replica";
    private const int MostIdentityBytes = 4096;

    private readonly IDisposable _lock;

    private DataDirectory(IStorage storage, StorageOptions options, IDisposable held)
    {
        Storage = storage;
        Options = options;
        Snapshots = new SnapshotFiles(storage);
        _lock = held;
    }

    public IStorage Storage { get; }

    public StorageOptions Options { get; }

    public SnapshotFiles Snapshots { get; }

    public ReplicaIdentity Identity
    {
        get;
        private set => (field, Snapshots.Cluster) = (value, value.ClusterId);
    }

    /// <summary>Opens the directory of a replica. Creates it if it does not exist.</summary>
    /// <param name="storage">The directory.</param>
    /// <param name="replicaId">The number that the replica must have.</param>
    /// <param name="options">The options; null for the defaults.</param>
    public static DataDirectory Open(IStorage storage, byte replicaId, StorageOptions? options = null) =>
        Open(storage, options ?? new StorageOptions(), directory =>
        {
            directory.IdentifyAs(replicaId);
            directory.Snapshots.DeleteUnfinished();
        });

    /// <summary>Opens the directory of any replica that has a log, to read it.</summary>
    public static DataDirectory OpenJoined(IStorage storage) => IsUsed(storage)
        ? Open(storage, new StorageOptions(), static directory => directory.IdentifyAsJoined())
        : throw NoData(storage);

    /// <summary>
    /// Locks the directory of a replica by files in it. Creates it if it does not exist. The directory itself stays
    /// unlocked for the programs that start replicas: <c>flock DIRECTORY COMMAND</c> locks it while the command runs.
    /// </summary>
    public static IDisposable Hold(IStorage storage)
    {
        storage.CreateDirectory("");
        return storage.Lock("lock", SegmentName.Directory);
    }

    /// <summary>
    /// Makes the replica a member of a cluster, with an empty log. From then on a directory without a log is refused.
    /// Does nothing if it is a member already.
    /// </summary>
    public void Join(Guid clusterId)
    {
        if (Identity.HasJoined && Identity.ClusterId != clusterId)
        {
            throw new StorageException(StorageFault.Foreign,
                $"{Storage.Locate(IdentityName)} belongs to cluster {Identity.ClusterId}, not to {clusterId}.");
        }

        if (Identity.HasJoined)
            return;
        ReplicaIdentity identity = Identity with { ClusterId = clusterId };
        Storage.CreateDirectory(SegmentName.Directory);
        Storage.CreateDirectory(SnapshotFiles.Directory);
        using (var preparer = new SegmentPreparer(this))
            preparer.StartFirst(identity).Dispose();
        DurableMark.Create(Storage);
        WriteIdentity(identity);
    }

    public void Dispose() => _lock.Dispose();

    private static DataDirectory Open(IStorage storage, StorageOptions options, Action<DataDirectory> prepare)
    {
        var directory = new DataDirectory(storage, options, Hold(storage));
        try
        {
            prepare(directory);
            return directory;
        }
        catch
        {
            directory.Dispose();
            throw;
        }
    }

    private static StorageException NoData(IStorage storage) =>
        new(StorageFault.Foreign, $"{storage.Locate("")} holds no data of a replica.");

    private void IdentifyAs(byte replicaId)
    {
        if (!TryReadIdentity())
        {
            FoundingTree.RefuseUnfinished(Storage);
            RefuseDataOfZooKeeper();
            WriteIdentity(new ReplicaIdentity(
                replicaId, ReplicaIdentity.NewIncarnation(Options.Time.GetUtcNow(), Options.Random), Guid.Empty));
            return;
        }

        if (Identity.ReplicaId != replicaId)
        {
            throw new StorageException(StorageFault.Foreign,
                $"{Storage.Locate(IdentityName)} belongs to replica {Identity.ReplicaId}, not to replica {replicaId}."
                + AdviseOnEmptying(Storage));
        }

        // It is empty before the first snapshot, and some programs copy no empty directories.
        if (Identity.HasJoined)
            Storage.CreateDirectory(SnapshotFiles.Directory);

        // A killed process may have left a file name that is not durable yet.
        Storage.SyncDirectory("");
    }

    private void IdentifyAsJoined()
    {
        if (!TryReadIdentity() || !Identity.HasJoined)
            throw NoData(Storage);
    }

    /// <summary>Returns false if the directory is new.</summary>
    private bool TryReadIdentity()
    {
        string path = Storage.Locate(IdentityName);
        using IStorageFile? file = Storage.Open(IdentityName);
        if (file is null)
        {
            RefuseFilesWithoutIdentity(path);
            return false;
        }

        Identity = ReadIdentity(file, path);
        return true;
    }

    /// <summary>Whether a directory has the data of a replica.</summary>
    public static bool IsUsed(IStorage storage) =>
        storage.List("").Contains(IdentityName) || FilesOfLog(storage).Any();

    /// <summary>
    /// A sentence for the refusal of a used directory that has only an identity: its replica has stored no write and
    /// no vote. Empty for any other directory.
    /// </summary>
    public static string AdviseOnEmptying(IStorage storage)
    {
        using IStorageFile? file = FilesOfLog(storage).Any() ? null : storage.Open(IdentityName);
        if (file is null || ReadIdentity(file, storage.Locate(IdentityName)).HasJoined)
            return "";
        string then = FoundingTree.Exists(storage) ? ", and then repeat the restoration or the import" : "";
        return $" That replica has joined no cluster, so you may empty the directory{then}.";
    }

    private static ReplicaIdentity ReadIdentity(IStorageFile file, string path)
    {
        byte[] bytes = new byte[MostIdentityBytes];
        return ReplicaIdentity.Parse(bytes.AsSpan(0, file.Read(0, bytes)), path);
    }

    // Hidden files belong to other programs, and "rm log/*" leaves them.
    private static IEnumerable<string> FilesOfLog(IStorage storage) =>
        storage.List("").Where(name => name == DurableMark.Name).Concat(
            from directory in new[] { SegmentName.Directory, SnapshotFiles.Directory }
            from name in storage.List(directory)
            where !name.StartsWith('.')
            select $"{directory}/{name}");

    // A new replica would take these files for its own.
    private void RefuseFilesWithoutIdentity(string path)
    {
        if (FilesOfLog(Storage).FirstOrDefault() is { } other)
        {
            throw new StorageException(StorageFault.Damaged,
                $"{path} is missing, although the directory is not new: it has {Storage.Locate(other)}.");
        }
    }

    // ZooKeeper's clients would find an empty tree, and take it for their data.
    private void RefuseDataOfZooKeeper()
    {
        if (Storage.List(ZooKeeperImport.VersionDirectory).Count > 0 && !FoundingTree.Exists(Storage))
        {
            throw new StorageException(StorageFault.Foreign,
                $"{Storage.Locate(ZooKeeperImport.VersionDirectory)} has data of Apache ZooKeeper. "
                + "Import it, or use another directory to begin with an empty tree.");
        }
    }

    private void WriteIdentity(ReplicaIdentity identity)
    {
        Storage.Replace(IdentityName, identity.ToBytes());
        Identity = identity;
    }
}
