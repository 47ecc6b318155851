using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The bases on the disk. One gets its name when it is durable, before any snapshot links to it. It is deleted after
/// the last of those snapshots.
/// </summary>
internal sealed class BaseFiles(IStorage storage)
{
    private long _held;

    /// <summary>
    /// The index of the bases that an unfinished snapshot may link to; 0 for none. Set it before you look for a link to
    /// them: if there is one then, they stay. Any thread may use it.
    /// </summary>
    public long Held
    {
        get => Interlocked.Read(ref _held);
        set => Interlocked.Exchange(ref _held, value);
    }

    /// <summary>Begins a base. It exists when it is committed.</summary>
    public SnapshotFileWriter Create(BaseName name) =>
        new(storage, SnapshotFiles.Directory, name.Path + SnapshotFiles.UnfinishedExtension, name.Path, reuses: true);

    /// <summary>Opens a base. Returns null if it does not exist.</summary>
    public IReadableFile? Open(BaseName name) => storage.Open(name.Path);

    /// <summary>Deletes a base after a failure, unless a snapshot links to it. Its room may be needed.</summary>
    public void Abandon(BaseName name)
    {
        try
        {
            if (FindLinked(storage.List(SnapshotFiles.Directory))?.Contains(name) == false)
                storage.Delete(name.Path);
        }
        catch (StorageException)
        {
            // This would hide the error that has ended the writing. A later snapshot deletes the file.
        }
    }

    /// <summary>
    /// Returns the files of the bases that are older than the oldest kept snapshot, and that no snapshot needs even
    /// after a power cut.
    /// </summary>
    /// <remarks>
    /// Both copies of a tree stay if one is needed, as the next snapshot takes the other. All stay if that snapshot is
    /// missing: they may be the last data of a directory that was copied in part.
    /// </remarks>
    public List<string> FindUnneeded(LogPosition oldest)
    {
        long held = Held; // First: when it ends, the snapshot is in the list.
        IReadOnlyList<string> files = storage.List(SnapshotFiles.Directory);
        BaseName[] old =
        [
            .. files.Select(BaseName.Parse).OfType<BaseName>()
                .Where(name => name.Position.Index < oldest.Index && name.Position.Index != held),
        ];
        if (old.Length == 0 || !files.Any(file => SnapshotFiles.Parse(file) == oldest)
            || FindLinked(files) is not { } linked)
            return [];
        List<string> unneeded =
            [.. old.Except(linked).Except(linked.Select(name => name.OtherCopy)).Select(name => name.Path)];
        if (unneeded.Count > 0)
            storage.SyncDirectory(SnapshotFiles.Directory);
        return unneeded;
    }

    /// <summary>Returns the header of a file in the directory; null if it is missing, damaged or unreadable.</summary>
    public SnapshotHeader? TryReadHeader(string name)
    {
        try
        {
            using IStorageFile? file = storage.Open(name);
            return file is not null && SnapshotHeader.TryRead(file, out SnapshotHeader? header, out _) ? header : null;
        }
        catch (StorageException error) when (!error.LacksHandles)
        {
            return null;
        }
    }

    // Returns null if a snapshot does not tell its base. One that was set aside keeps its base for analysis.
    private List<BaseName>? FindLinked(IReadOnlyList<string> files)
    {
        List<BaseName> linked = [];
        foreach (string file in files)
        {
            bool isSnapshot = SnapshotFiles.Parse(file) is not null;
            if (!isSnapshot && !file.EndsWith(SnapshotFiles.DamagedExtension, StringComparison.Ordinal))
                continue;
            SnapshotHeader? header = TryReadHeader($"{SnapshotFiles.Directory}/{file}");
            if (header is null && isSnapshot)
                return null;
            if (header?.Link is { } link)
                linked.Add(link.Base);
        }

        return linked;
    }
}
