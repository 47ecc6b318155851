using System.Collections.Concurrent;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The snapshots on the disk. Each has a file, which is named after its position. The file gets this name only when it
/// is complete and durable, and is never changed afterwards. It may link to one of the <see cref="Bases"/>.
/// </summary>
internal sealed class SnapshotFiles(IStorage storage)
{
    public const string Directory = "snap";
    public const string Extension = ".snap";
    public const string UnfinishedExtension = ".tmp";

    private const string DamagedExtension = ".damaged";

    // The snapshots that were found damaged or could not be read.
    private readonly ConcurrentDictionary<LogPosition, bool> _passedOver = [];
    private readonly List<LogPosition> _leftovers = [];

    /// <summary>Tries to load a snapshot. Returns its fault; null if it has none.</summary>
    public delegate string? Loader(LogPosition position, IReadableFile file);

    /// <summary>The cluster that the directory belongs to.</summary>
    public Guid Cluster { get; set; }

    public BaseFiles Bases { get; } = new(storage);

    /// <inheritdoc cref="IStorage.FreeBytes" />
    public long FreeBytes => storage.FreeBytes;

    /// <summary>All snapshots, the newest first, without those that are passed over.</summary>
    public IReadOnlyList<LogPosition> List() =>
    [
        .. ListAll().Where(position => !_passedOver.ContainsKey(position))
            .OrderByDescending(position => position.Index),
    ];

    /// <summary>Begins a snapshot. It exists when it is committed.</summary>
    /// <param name="position">Its last entry.</param>
    /// <param name="isReceived">Whether the leader sends it. This replica may take the same one meanwhile.</param>
    /// <param name="isLinked">Whether it has a base. It then leaves a spare file to the next base.</param>
    public SnapshotFileWriter Create(LogPosition position, bool isReceived = false, bool isLinked = false)
    {
        // The log will rely on the new file. If it has passed a leftover, it may keep that as its older snapshot.
        lock (_leftovers)
            _leftovers.RemoveAll(left => left == position || (!isReceived && left.Index < position.Index));
        string name = NameOf(position);
        string unfinished = name[..^Extension.Length] + (isReceived ? ".received" : "") + UnfinishedExtension;
        return new SnapshotFileWriter(storage, Directory, unfinished, name, reuses: !isReceived && !isLinked)
        {
            Committed = () => _passedOver.TryRemove(position, out _), // It may replace one that was passed over.
        };
    }

    /// <summary>Opens a snapshot, with its base if it has one. Returns null if it does not exist.</summary>
    /// <exception cref="StorageException">A file cannot be read, or a later version wrote its header.</exception>
    public IReadableFile? Open(LogPosition position) => storage.Open(NameOf(position)) is { } file
        ? LaterVersion.Read(Locate(position), () => LinkedSnapshot.Of(file, storage))
        : null;

    /// <summary>Returns the base of a snapshot; null if it has none, or if its header cannot be used.</summary>
    public BaseName? BaseOf(LogPosition position) => SnapshotHeader.Find(storage, NameOf(position))?.Link?.Base;

    /// <summary>
    /// Loads the newest valid snapshot that the log continues, and returns its position. Returns 0 if there is none and
    /// the log begins at the first entry; otherwise throws. Newer snapshots that are damaged are set aside. A file that
    /// cannot be read is only passed over, because the next start may be able to read it.
    /// </summary>
    /// <param name="log">The recovered log.</param>
    /// <param name="tryLoad">Tries to load one snapshot.</param>
    /// <param name="leftOut">Called with the fault of each snapshot that the start can do without.</param>
    public LogPosition Load(RecoveredLog log, Loader tryLoad, Action<string>? leftOut = null)
    {
        List<Failure> failures = [];
        LogPosition loaded = default;
        foreach (LogPosition position in List().Where(log.Holds))
        {
            if (Try(position, tryLoad) is not { } failure)
            {
                loaded = position;
                break;
            }

            failures.Add(failure);
        }

        if (loaded.Index > 0 || log.Start.Index == 0)
        {
            LeaveOut(failures, leftOut);
            return loaded;
        }

        throw new StorageException(StorageFault.Damaged,
            $"{storage.Locate(Directory)} holds no complete snapshot, and the log begins after that of entry "
            + $"{log.Start.Index}. {string.Join(' ', failures.Select(failure => failure.Fault))}".TrimEnd());
    }

    /// <summary>
    /// Treats the faulty ones of these snapshots as <see cref="Load"/> does. The caller has loaded an older one.
    /// </summary>
    public void LeaveOut(IEnumerable<LogPosition> newer, Loader tryLoad, Action<string> leftOut) =>
        LeaveOut([.. newer.Select(position => Try(position, tryLoad)).OfType<Failure>()], leftOut);

    /// <summary>Returns a sentence with the file of a snapshot and its fault.</summary>
    public string Describe(LogPosition position, string fault) => $"{Locate(position)} is damaged: {fault}";

    /// <summary>Returns the path of a snapshot, for a message.</summary>
    public string Locate(LogPosition position) => storage.Locate(NameOf(position));

    /// <summary>
    /// Removes a snapshot from the list until this process ends or writes it again. The file stays, because a disk that
    /// cannot be read for a moment may still have good data.
    /// </summary>
    public void PassOver(LogPosition position)
    {
        _passedOver[position] = true;
        Bases.DistrustAll();
    }

    /// <summary>
    /// Removes a damaged snapshot from the list. If there is an older one, the damaged file is renamed and kept for
    /// analysis, because it may only have been read wrongly. So is its base, unless another snapshot needs it. Files
    /// that were renamed earlier are then deleted if a newer snapshot exists.
    /// </summary>
    public void SetAside(LogPosition position)
    {
        PassOver(position);
        IReadOnlyList<LogPosition> others = List();
        if (!others.Any(other => other.Index < position.Index))
            return;
        foreach (string file in storage.List(Directory))
        {
            if (file.EndsWith(DamagedExtension, StringComparison.Ordinal)
                && PositionName.Parse(file[..file.IndexOf('.', StringComparison.Ordinal)])?.Index < others[0].Index)
                storage.Delete($"{Directory}/{file}");
        }

        BaseName? linked = BaseOf(position);
        storage.Rename(NameOf(position), NameOf(position) + DamagedExtension);
        if (linked is { } name)
            Bases.RenameIfUnlinked(name, Path.ChangeExtension(NameOf(position), BaseName.Extension + DamagedExtension));
        storage.SyncDirectory(Directory);
    }

    /// <summary>The names of the files of all snapshots that are older than this one.</summary>
    public IEnumerable<string> NamesBefore(LogPosition oldest) =>
        ListAll().Where(position => position.Index < oldest.Index).Select(NameOf);

    /// <summary>Deletes the unfinished files of a process that has stopped.</summary>
    /// <remarks>
    /// A busy replica nearly always leaves one, and freeing 150 MB takes 75 ms. So a start waits for that only if it
    /// may need the room.
    /// </remarks>
    public void DeleteUnfinished()
    {
        foreach (string file in storage.List(Directory))
        {
            string name = $"{Directory}/{file}";
            if (!file.EndsWith(UnfinishedExtension, StringComparison.Ordinal))
                continue;
            if (HasRoomBeside(name))
                storage.DeleteWithoutWaiting([name]);
            else
                storage.Delete(name);
        }
    }

    /// <summary>Notes the snapshots that the log has not reached at a start, for <see cref="MakeRoomFor"/>.</summary>
    /// <remarks>A process that ends between receiving a snapshot and installing it leaves one.</remarks>
    public void NoteLeftovers(RecoveredLog log)
    {
        lock (_leftovers)
            _leftovers.AddRange(List().Where(position => position.Index > log.Start.Index && !log.Holds(position)));
    }

    /// <summary>
    /// Deletes the leftovers that a snapshot from the leader replaces, if the disk is short of room. Until a leader
    /// sends one, a salvage may need them.
    /// </summary>
    public void MakeRoomFor(LogPosition coming)
    {
        lock (_leftovers)
        {
            foreach (string name in _leftovers.Where(position => position.Index <= coming.Index).Select(NameOf))
            {
                if (!HasRoomBeside(name))
                    storage.Delete(name);
            }
        }
    }

    /// <summary>Parses the name of a file, without its directory. Returns null if it is not a snapshot's.</summary>
    public static LogPosition? Parse(string file) =>
        file.EndsWith(Extension, StringComparison.Ordinal) ? PositionName.Parse(file[..^Extension.Length]) : null;

    private bool HasRoomBeside(string name)
    {
        try
        {
            using IStorageFile? file = storage.Open(name);
            return FreeBytes >= DeletedFile.LeastAmpleBytes + file?.Length;
        }
        catch (StorageException)
        {
            return FreeBytes >= DeletedFile.LeastAmpleBytes; // Its size is unknown.
        }
    }

    private IEnumerable<LogPosition> ListAll() => storage.List(Directory).Select(Parse).OfType<LogPosition>();

    private void LeaveOut(List<Failure> failures, Action<string>? leftOut)
    {
        foreach (Failure failure in failures)
        {
            PassOver(failure.Position);
            leftOut?.Invoke(failure.Fault); // It may refuse the start. Then no file is renamed.
        }

        foreach (Failure failure in failures.Where(failure => failure.IsDamaged))
            SetAside(failure.Position);
    }

    private Failure? Try(LogPosition position, Loader tryLoad)
    {
        try
        {
            using IReadableFile? file = Open(position);
            string? fault = file is null
                ? "it is missing."
                : LaterVersion.Read(Locate(position), () => tryLoad(position, file));
            return fault is null ? null : new(position, Describe(position, fault), IsDamaged: file is not null);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed)
        {
            return new(position, error.Message, IsDamaged: false);
        }
    }

    private static string NameOf(LogPosition position) => $"{Directory}/{PositionName.Of(position)}{Extension}";

    private sealed record Failure(LogPosition Position, string Fault, bool IsDamaged);
}
