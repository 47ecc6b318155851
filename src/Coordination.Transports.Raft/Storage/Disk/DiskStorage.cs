using Coordination.Work;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>A directory of the file system.</summary>
internal sealed class DiskStorage(string root) : IStorage
{
    // Open files can be renamed and deleted, because segments are renamed while they are written.
    private const FileShare Shared = FileShare.ReadWrite | FileShare.Delete;

    // The most deleted files that stay open for a moment. The application needs file handles too.
    private const int MostHeld = 64;

    private readonly string _root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(root));
    private (string Name, SafeFileHandle? Handle) _locked;

    public SpareFiles Spares { get; init; } = new(Path.GetFullPath(root));

    /// <summary>Syncs a directory that is not held open. A test can let that fail.</summary>
    public Action<string> SyncByPath { get; init; } = Posix.SyncDirectory;

    /// <summary>The scheduler that frees the room of deleted files.</summary>
    public IWorkScheduler Background { get; init; } = WorkScheduler.ThreadPool;

    public long FreeBytes => FreeBytesIn(_root) ?? long.MaxValue;

    public static SafeFileHandle OpenHandle(string path, FileMode mode) =>
        File.OpenHandle(path, mode, FileAccess.ReadWrite, Shared);

    /// <summary>Returns the free room on the disk of a directory, in bytes; null if it is unknown.</summary>
    public static long? FreeBytesIn(string directory)
    {
        try
        {
            return new DriveInfo(directory).AvailableFreeSpace;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null; // As for a network path on Windows.
        }
    }

    public string Locate(string name) => name.Length == 0 ? _root : Path.Combine(_root, name);

    public void CreateDirectory(string name) => Do(name, "created", static path =>
    {
        Make(path);
        return true;
    });

    public IStorageFile Create(string name) => Do(name, "created", path =>
        new DiskFile(CreateHandle(path), path, Spares));

    public IStorageFile Reuse(string name)
    {
        RequireSameDirectory();
        return Spares.TryTake(Locate(name)) is { } file ? new DiskFile(file, Locate(name), Spares) : Create(name);
    }

    // It is not checked first whether the file exists: that check also returns false if the disk fails.
    public IStorageFile? Open(string name) => Do(name, "opened", path =>
    {
        try
        {
            return new DiskFile(OpenHandle(path, FileMode.Open), path, Spares);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    });

    public Func<bool> Follow(string name)
    {
        string path = Locate(name);
        FileStatus? first = FileStatus.At(path);
        return () => FileStatus.At(path) is { } now ? now.Identity == (first ?? now).Identity : !IsMissing(path);
    }

    public void Rename(string from, string to)
    {
        string target = Locate(to);
        Do(from, $"renamed to {target}", path =>
        {
            File.Move(path, target, overwrite: true);
            return true;
        });
    }

    public void Delete(string name) => Do(name, "deleted", static path =>
    {
        File.Delete(path);
        return true;
    });

    // The system frees a deleted file when its last handle is closed. A tree of several GiB gives up hundreds of
    // segments at once, so those without a handle are only renamed here.
    public void DeleteWithoutWaiting(List<string> names)
    {
        RequireSameDirectory();
        List<SafeFileHandle> held = [];
        Action<SafeFileHandle> close = static file => file.Dispose();
        try
        {
            foreach (string name in names)
            {
                if (held.Count == MostHeld && SpareFiles.TrySetAside(Locate(name)))
                    continue;
                SafeFileHandle? file = held.Count < MostHeld ? TryOpen(name) : null;
                if (file is not null && Spares.TryKeep(Locate(name), file))
                {
                    file.Dispose();
                    continue;
                }

                if (file is not null)
                    held.Add(file);
                this.DeleteUnlessOpen(name);
            }

            foreach (string directory in names.Select(name => Path.GetDirectoryName(name) ?? "").Distinct())
            {
                SyncDirectory(directory);
                Spares.Offer(Locate(directory));
            }

            close = file => DeletedFile.Free(file, _root);
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            // Without a durable deletion the files are not shortened. The log does not need one.
        }
        finally
        {
            if (held.Count > 0 || Spares.AreTooMany)
                Background.PostApart(new ActionWorkItem(Free));
        }

        void Free()
        {
            held.ForEach(close);
            Spares.Trim();
        }
    }

    public IReadOnlyList<string> List(string directory) => Do(directory, "listed", static path =>
    {
        try
        {
            return Directory.EnumerateFiles(path).Select(file => Path.GetFileName(file)).ToArray();
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    });

    // The log's directory is synced for each new segment. That must work while no file handle is free.
    public void SyncDirectory(string name)
    {
        if (_locked is { Handle: { IsClosed: false } handle } && _locked.Name == name)
            Posix.SyncDirectory(handle, Locate(name));
        else
            SyncByPath(Locate(name));
    }

    public IDisposable Lock(string name, string directory) => Do<IDisposable>(name, DiskError.Locked, path =>
    {
        SafeFileHandle handle = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        try
        {
            Posix.Lock(handle, path);
            string beside = Locate(directory);
            Make(beside);
            _locked = (directory, Posix.LockDirectory(beside));
            return new Hold(handle, _locked.Handle);
        }
        catch
        {
            handle.Dispose();
            throw;
        }
    });

    // A mount point may be open to all users, and a restored tree lies right in it. Only a FileStream can set the mode
    // as it creates the file. Without a buffer it owns nothing but the handle.
    private static SafeFileHandle CreateHandle(string path) => OperatingSystem.IsWindows()
        ? OpenHandle(path, FileMode.Create)
        : new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.ReadWrite,
            Share = Shared,
            BufferSize = 0,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        }).SafeFileHandle;

    // File.Exists also returns false if the disk fails.
    private static bool IsMissing(string path)
    {
        try
        {
            File.GetAttributes(path);
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error is FileNotFoundException or DirectoryNotFoundException;
        }
    }

    private static void Make(string path)
    {
        if (Directory.Exists(path))
            return;
        string parent = Path.GetDirectoryName(path) ?? throw new DirectoryNotFoundException($"{path} does not exist.");
        Make(parent);

        // Only the owner has access, because the files contain all data and the passwords of sessions.
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        Posix.SyncDirectory(parent);
    }

    private SafeFileHandle? TryOpen(string name)
    {
        try
        {
            return OpenHandle(Locate(name), FileMode.Open);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null; // A file that cannot be opened can still be deleted.
        }
    }

    // Locks follow a directory that is moved or deleted, and paths do not. So another replica can start at the same
    // path, and this one would rename and delete its files.
    private void RequireSameDirectory()
    {
        if (_locked is { Handle: { IsClosed: false } handle }
            && FileStatus.Of(handle) is { } locked
            && FileStatus.At(Locate(_locked.Name)) is { } present
            && present.Identity != locked.Identity)
        {
            throw new StorageException(StorageFault.Failed,
                $"{_root} was moved or deleted while the replica ran, and another directory has taken its place.")
            {
                IsDisplaced = true,
            };
        }
    }

    private T Do<T>(string name, string done, Func<string, T> action, bool isLastTry = false)
    {
        RequireSameDirectory();
        string path = Locate(name);
        try
        {
            return action(path);
        }
        catch (Exception error) when (error is UnauthorizedAccessException or (IOException and not StorageException))
        {
            StorageException failure = DiskError.Translate(error, path, done);
            if (failure.Fault != StorageFault.Full || isLastTry)
                throw failure;
            Spares.DeleteAll();
            return Do(name, done, action, isLastTry: true);
        }
    }

    private sealed class Hold(SafeFileHandle file, SafeFileHandle? directory) : IDisposable
    {
        public void Dispose()
        {
            if (directory is not null)
                Posix.Unlock(directory);
            directory?.Dispose();
            Posix.Unlock(file);
            file.Dispose();
        }
    }
}
