using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Testing;

/// <summary>
/// A disk in memory that forgets unsynced data. It counts the operations that change it. A test can make any one of
/// them fail, and so go through all of them.
/// </summary>
internal sealed class SimulatedDisk(SeededRandom random) : IStorage
{
    // Damage is most telling in the newest segment, and before the zeros at the end of a file.
    private const double ChanceOfNewestSegment = 0.5;
    private const double ChanceOfUsedPart = 0.75;

    private readonly SeededRandom _random = random;
    private readonly List<(string Directory, Action<Dictionary<string, SimulatedFile>> Apply)> _unsynced = [];
    private readonly Dictionary<string, SimulatedFile> _spares = []; // One for each directory.
    private Dictionary<string, SimulatedFile> _durable = [];
    private Dictionary<string, SimulatedFile> _files = [];
    private bool _isLocked;
    private bool _isStopped;
    private bool _isFull;
    private bool _isReadOnly;

    /// <summary>The number of operations that have changed the disk.</summary>
    public int Steps { get; private set; }

    /// <summary>The operation that is to fail, and its fault.</summary>
    public (int Step, DiskFault Fault) Plan { get; set; }

    /// <summary>Whether no file or directory can be opened, because the process has used up its file handles.</summary>
    public bool LacksHandles { get; set; }

    /// <summary>With this many <see cref="OpenFiles"/>, the process has no free handle.</summary>
    public int MostOpenFiles { get; set; } = int.MaxValue;

    /// <summary>Whether the writes of snapshots fail as if the heap were full.</summary>
    public bool SnapshotsLackMemory { get; set; }

    /// <summary>Called before each read of a file. It may let time pass.</summary>
    public Action? Reading { get; set; }

    /// <summary>Called when an operation ends the process.</summary>
    public Action? Stopped { get; init; }

    /// <summary>The number of files that were opened or created, and not closed.</summary>
    public int OpenFiles { get; private set; }

    public IReadOnlyDictionary<string, SimulatedFile> Files => _files;

    public long FreeBytes
    {
        get
        {
            FreeBytesReads++;
            return _isFull ? FreeBytesWhenFull : field;
        }
        set;
    } = long.MaxValue;

    /// <summary>How often <see cref="FreeBytes"/> was read. A real disk may block then.</summary>
    public int FreeBytesReads { get; private set; }

    /// <summary>The room that a full disk reports. A real one may have some, but too little for a file.</summary>
    public long FreeBytesWhenFull { get; set; }

    public string Locate(string name) => $"disk:{name}";

    public void CreateDirectory(string name)
    {
    }

    public IStorageFile Create(string name)
    {
        Step(name);
        RequireHandle(name);
        if (_files.TryGetValue(name, out SimulatedFile? file))
        {
            file.Resize(0);
        }
        else
        {
            file = new SimulatedFile([]);
            Change(name, files => files[name] = file);
        }

        return OpenHandle(name, file);
    }

    public IStorageFile Reuse(string name)
    {
        IStorageFile file = Create(name);
        if (_spares.Remove(DirectoryOf(name), out SimulatedFile? spare) && !_isFull)
            _files[name].Inherit(spare);
        return file;
    }

    public IStorageFile? Open(string name)
    {
        CheckWritable(name);
        RequireHandle(name);
        return _files.TryGetValue(name, out SimulatedFile? file) ? OpenHandle(name, file) : null;
    }

    public Func<bool> Follow(string name)
    {
        SimulatedFile? first = _files.GetValueOrDefault(name);
        return () => first is not null && _files.GetValueOrDefault(name) == first;
    }

    public void Rename(string from, string to)
    {
        Step(from);
        SimulatedFile file = _files[from];
        Change(to, files =>
        {
            if (files.GetValueOrDefault(from) == file)
                files.Remove(from);
            files[to] = file;
        });
    }

    public void Delete(string name)
    {
        Step(name);
        Change(name, files => files.Remove(name));
    }

    public void DeleteWithoutWaiting(List<string> names)
    {
        foreach (string name in names)
        {
            if (_files.TryGetValue(name, out SimulatedFile? file))
                _spares[DirectoryOf(name)] = file;
            Delete(name);
        }
    }

    public IReadOnlyList<string> List(string directory)
    {
        RequireHandle(directory);
        return
        [
            .. _files.Keys.Where(name => DirectoryOf(name) == directory)
                .Select(name => name[directory.Length..].TrimStart('/')),
        ];
    }

    public void SyncDirectory(string name)
    {
        Step(name);
        RequireHandle(name);
        foreach ((string directory, Action<Dictionary<string, SimulatedFile>> apply) in _unsynced)
        {
            if (directory == name)
                apply(_durable);
        }

        _unsynced.RemoveAll(change => change.Directory == name);
    }

    public IDisposable Lock(string name, string directory)
    {
        CheckWritable(name);
        if (_isLocked)
            throw new StorageException(StorageFault.InUse, $"{Locate(name)} is in use.");
        _isLocked = true;
        return new Holder(this);
    }

    /// <summary>Returns a segment of the log whose name or bytes a power cut may lose; null if there is none.</summary>
    public string? FindUnsyncedSegment()
    {
        foreach ((string name, SimulatedFile file) in _files)
        {
            if (IsSegment(name) && !(file.IsSynced && _durable.GetValueOrDefault(name) == file))
                return name;
        }

        return null;
    }

    /// <summary>Removes the planned fault, and ends every shortage. Files can be written again.</summary>
    public void Spare() =>
        (Plan, _isFull, _isReadOnly, LacksHandles, SnapshotsLackMemory) = (default, false, false, false, false);

    /// <summary>Begins or ends a shortage.</summary>
    public void Lack(SnapshotShortage shortage, bool isLacking)
    {
        if (shortage == SnapshotShortage.Room)
            _isFull = isLacking;
        else if (shortage == SnapshotShortage.Handles)
            LacksHandles = isLacking;
        else if (shortage == SnapshotShortage.Memory)
            SnapshotsLackMemory = isLacking;
    }

    /// <summary>
    /// Refuses every change until <see cref="Spare"/>, as a file system that is mounted read-only does.
    /// </summary>
    public void MakeReadOnly() => _isReadOnly = true;

    /// <summary>
    /// Ends the process with every handle. Its written data is still in the memory of the operating system.
    /// </summary>
    public void Kill()
    {
        _isLocked = false;
        _isStopped = false;
        Spare();
    }

    /// <summary>Cuts the power of the machine. Any part of the unsynced data may survive.</summary>
    public void CutPower()
    {
        Kill();
        foreach ((_, Action<Dictionary<string, SimulatedFile>> apply) in _unsynced)
        {
            if (_random.Chance(0.5))
                apply(_durable);
        }

        _unsynced.Clear();
        foreach (SimulatedFile file in _durable.Values.Distinct())
            file.CutPower(_random);
        _files = new(_durable);
    }

    /// <summary>
    /// Flips a bit in one of the files, or writes one of its sectors to the wrong place. At least half of the damage is
    /// in the newest segment, where it can be mistaken for an unfinished write.
    /// </summary>
    public void Damage(bool misdirects)
    {
        SimulatedFile[] files = [.. _files.Values.Where(file => file.Length > 0)];
        if (files.Length == 0)
            return;
        string? newest = _files.Keys.Where(IsSegment).Max(StringComparer.Ordinal);
        SimulatedFile damaged = newest is not null && _random.Chance(ChanceOfNewestSegment)
            ? _files[newest]
            : files[_random.Next(files.Length)];
        int used = damaged.Bytes.AsSpan().LastIndexOfAnyExcept((byte)0) + 1;
        if (misdirects)
            damaged.Misdirect(_random);
        else
            damaged.Flip(_random.Next(8 * (used > 0 && _random.Chance(ChanceOfUsedPart) ? used : damaged.Length)));
    }

    /// <summary>Another disk with the same files.</summary>
    public SimulatedDisk Copy()
    {
        var copy = new SimulatedDisk(_random);
        foreach ((string name, SimulatedFile file) in _files)
            copy._files[name] = new SimulatedFile(file.Bytes);
        copy._durable = new(copy._files);
        return copy;
    }

    private static bool IsSegment(string name) => name.EndsWith(SegmentName.Extension, StringComparison.Ordinal);

    private static string DirectoryOf(string name) => name.Contains('/') ? name[..name.IndexOf('/')] : "";

    private void Change(string name, Action<Dictionary<string, SimulatedFile>> apply)
    {
        apply(_files);
        _unsynced.Add((DirectoryOf(name), apply));
    }

    private void Step(string name) => Fail(Next(), name);

    private DiskFault Next()
    {
        if (_isStopped)
            throw new ProcessStoppedException();
        Steps++;
        DiskFault fault = Plan.Step == Steps ? Plan.Fault : DiskFault.None;
        _isStopped = fault == DiskFault.Stop;
        _isFull |= fault == DiskFault.Full;
        _isReadOnly |= fault == DiskFault.ReadOnly;
        if (_isStopped)
            Stopped?.Invoke();
        return fault;
    }

    private void Fail(DiskFault fault, string name)
    {
        if (fault == DiskFault.Stop)
            throw new ProcessStoppedException();
        if (fault == DiskFault.Error)
            throw new StorageException(StorageFault.Failed, $"{Locate(name)} failed.");
        CheckWritable(name);
    }

    private void RequireHandle(string name)
    {
        if (LacksHandles || OpenFiles >= MostOpenFiles)
            throw new StorageException(StorageFault.Failed, $"{Locate(name)} got no handle.") { LacksHandles = true };
    }

    private void CheckWritable(string name)
    {
        if (_isReadOnly)
            throw DiskError.Of(DiskError.ReadOnly, "Read-only file system", Locate(name), "written");
    }

    private Handle OpenHandle(string name, SimulatedFile file)
    {
        OpenFiles++;
        return new Handle(this, name, file);
    }

    private sealed class Handle(SimulatedDisk disk, string name, SimulatedFile file) : IStorageFile
    {
        private bool _isClosed;

        public long Length => file.Length;

        public void OnRenamed(string location) => name = location[disk.Locate("").Length..];

        public int Read(long offset, Span<byte> into)
        {
            disk.Reading?.Invoke();
            if (file.IsUnreadable)
                throw new StorageException(StorageFault.Failed, $"{disk.Locate(name)} could not be read.");
            return file.Read(offset, into);
        }

        public void Write(long offset, ReadOnlySpan<byte> bytes)
        {
            if (disk.SnapshotsLackMemory && DirectoryOf(name) == SnapshotFiles.Directory)
                throw new InsufficientMemoryException(); // .NET throws its base class.
            DiskFault fault = disk.Next();
            if (fault is DiskFault.Stop or DiskFault.Error)
                file.Write(offset, bytes[..disk._random.Next(bytes.Length)]);
            disk.Fail(fault, name);
            if (disk._isFull && offset + bytes.Length > file.Length)
                throw new StorageException(StorageFault.Full, $"{disk.Locate(name)} has no space left.");
            file.Write(offset, bytes);
        }

        public void Truncate(long length)
        {
            if (file.Length <= length)
                return;
            disk.Step(name);
            file.Resize((int)length);
        }

        public void Sync()
        {
            DiskFault fault = disk.Next();
            if (fault == DiskFault.Error)
                file.FailSync();
            disk.Fail(fault, name);
            file.Sync();
        }

        public void Dispose()
        {
            disk.OpenFiles -= _isClosed ? 0 : 1;
            _isClosed = true;
        }
    }

    private sealed class Holder(SimulatedDisk disk) : IDisposable
    {
        public void Dispose() => disk._isLocked = false;
    }
}
