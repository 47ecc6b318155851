using System.Collections.Concurrent;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The bases on the disk. One gets its name when it is durable, before any snapshot links to it. It is deleted after
/// the last of those snapshots. Any thread may call the methods.
/// </summary>
internal sealed class BaseFiles(IStorage storage)
{
    // Held from the search for bases without a link until they are gone.
    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<BaseName, bool> _trusted = [];
    private BaseName? _held;

    /// <summary>Notes that this process has just written a base, so it needs no check.</summary>
    public void Trust(BaseName name) => _trusted[name] = true;

    /// <summary>Returns the fault of a base; null if it has none, or if it is trusted. One thread calls it.</summary>
    public string? CheckOnce(BaseName name, Func<string?> findFault)
    {
        // The trust comes first, so that damage which another thread finds during the check still ends it.
        if (!_trusted.TryAdd(name, true) || PlantedBugs.IsOn(PlantedBaseBugs.TrustsOldCopy))
            return null;
        bool isSound = false;
        try
        {
            string? fault = findFault();
            isSound = fault is null;
            return fault;
        }
        finally
        {
            if (!isSound)
                _trusted.TryRemove(name, out _);
        }
    }

    /// <summary>Has each base checked again before its next use. That of a damaged snapshot can be unknown.</summary>
    public void DistrustAll() => _trusted.Clear();

    /// <summary>Keeps a base until the next call, as an unfinished snapshot is to link to it; null for none.</summary>
    public void Hold(BaseName? name)
    {
        lock (_gate)
            _held = name;
    }

    /// <summary>Begins a base. It exists when it is committed.</summary>
    public SnapshotFileWriter Create(BaseName name) =>
        new(storage, SnapshotFiles.Directory, name.Path + SnapshotFiles.UnfinishedExtension, name.Path, reuses: true);

    /// <summary>Opens a base. Returns null if it does not exist.</summary>
    public IReadableFile? Open(BaseName name) => storage.Open(name.Path);

    /// <summary>Returns the path of a base, for a message.</summary>
    public string Locate(BaseName name) => storage.Locate(name.Path);

    /// <summary>Deletes the bases that no snapshot needs. Returns when their room is free.</summary>
    public void DeleteUnlinked()
    {
        lock (_gate)
            FindUnlinked(storage.List(SnapshotFiles.Directory)).ForEach(name => storage.DeleteUnlessOpen(name.Path));
    }

    /// <summary>Deletes the bases that no snapshot needs, if they are older than the oldest kept snapshot.</summary>
    /// <remarks>
    /// A start calls this before it knows whether it has a tree. So all bases stay if the file of that snapshot is
    /// missing. They may be the last data of a directory that was copied in part.
    /// </remarks>
    /// <param name="oldest">The position of the oldest kept snapshot.</param>
    /// <param name="delete">Deletes files by their names.</param>
    public void DeleteUnlinkedBefore(LogPosition oldest, Action<List<string>> delete)
    {
        lock (_gate)
        {
            IReadOnlyList<string> files = storage.List(SnapshotFiles.Directory);
            if (!files.Any(file => SnapshotFiles.Parse(file) == oldest))
                return;
            List<string> old =
                [.. from name in FindUnlinked(files) where name.Position.Index < oldest.Index select name.Path];
            if (old.Count > 0)
                delete(old);
        }
    }

    /// <summary>Gives a base another name, unless it is missing or a snapshot needs it.</summary>
    public void RenameIfUnlinked(BaseName name, string to)
    {
        lock (_gate)
        {
            if (FindUnlinked(storage.List(SnapshotFiles.Directory)).Contains(name))
                storage.Rename(name.Path, to);
        }
    }

    // If a snapshot's header cannot be read, it may need any base.
    private List<BaseName> FindUnlinked(IReadOnlyList<string> files)
    {
        List<BaseName> unlinked = [.. files.Select(BaseName.Parse).OfType<BaseName>().Where(name => name != _held)];
        if (PlantedBugs.IsOn(PlantedBaseBugs.KeepsOneBase))
            files = [.. files.OrderBy(static file => SnapshotFiles.Parse(file)?.Index).TakeLast(1)];
        foreach (string file in files)
        {
            if (unlinked.Count == 0 || SnapshotFiles.Parse(file) is null)
                continue;
            if (SnapshotHeader.Find(storage, $"{SnapshotFiles.Directory}/{file}") is not { } header)
                return [];
            if (header.Link is { } link)
                unlinked.Remove(link.Base);
        }

        // Otherwise a power cut could bring a snapshot back without its base.
        if (unlinked.Count > 0)
            storage.SyncDirectory(SnapshotFiles.Directory);
        return unlinked;
    }
}
