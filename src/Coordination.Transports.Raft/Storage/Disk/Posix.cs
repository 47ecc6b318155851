using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The system calls that durability needs and .NET does not offer on Unix: a sync of files that reports its failure
/// (<see cref="RandomAccess.FlushToDisk"/> does not, as of .NET 10), and a sync of directories. Only EINTR is retried.
/// Any other error is final, because the kernel drops the data that it could not write, and the next call succeeds.
/// </summary>
internal static partial class Posix
{
    private const string CLibrary = "libc";
    private const int Interrupted = 4;              // EINTR
    private const int Invalid = 22;                 // EINVAL
    private const int NoSuchControl = 25;           // ENOTTY
    private const int MacUnsupported = 45;          // ENOTSUP
    private const int MacFullSync = 51;             // F_FULLFSYNC
    private const int ExclusiveWithoutWaiting = 6;  // LOCK_EX | LOCK_NB
    private const int Unlocked = 8;                 // LOCK_UN
    private const int LinuxCloseOnExec = 0x80000;   // O_CLOEXEC; O_RDONLY is 0.
    private const int OtherCloseOnExec = 0x1000000; // The value of macOS.

    // The functions are found through the main program, like those that .NET uses to write. Calls through the library
    // itself would bypass a preloaded library, such as a tool that injects faults. The tool would then see writes
    // without their syncs.
    static Posix() => NativeLibrary.SetDllImportResolver(
        typeof(Posix).Assembly,
        static (name, _, _) =>
            name == CLibrary && OperatingSystem.IsLinux() ? NativeLibrary.GetMainProgramHandle() : 0);

    /// <summary>Returns when the written data of a file and its length are durable.</summary>
    public static void SyncData(SafeFileHandle file, string path)
    {
        if (OperatingSystem.IsLinux())
            Repeat(file, static handle => FDataSync(handle), path, "synced");
        else if (OperatingSystem.IsMacOS())
            Repeat(file, SyncOnMac, path, "synced");
        else
            RandomAccess.FlushToDisk(file);
    }

    /// <summary>Returns when the names in a directory are durable. Windows needs no such call.</summary>
    public static void SyncDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
            return;

        using SafeFileHandle directory = OpenDirectory(path);
        SyncDirectory(directory, path);
    }

    /// <inheritdoc cref="SyncDirectory(string)" />
    public static void SyncDirectory(SafeFileHandle directory, string path) =>
        Repeat(directory, static handle => FSync(handle), path, "synced");

    /// <summary>
    /// Locks an open file. .NET also does this when it opens a file without sharing. But a setting turns that off, and
    /// some file systems ignore it.
    /// </summary>
    public static void Lock(SafeFileHandle file, string path)
    {
        if (!OperatingSystem.IsWindows())
            Repeat(file, static handle => FLock(handle, ExclusiveWithoutWaiting), path, DiskError.Locked);
    }

    /// <summary>
    /// Unlocks a file or a directory. Closing it is not enough: a child process that the application is just starting
    /// has a copy of each handle.
    /// </summary>
    public static void Unlock(SafeFileHandle file)
    {
        if (!OperatingSystem.IsWindows() && !file.IsClosed)
            _ = FLock(file, Unlocked); // If it fails, closing unlocks.
    }

    /// <summary>
    /// Locks a directory itself, until the handle is disposed. Returns null if this is impossible: on Windows, and on
    /// some file systems.
    /// </summary>
    public static SafeFileHandle? LockDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
            return null;
        SafeFileHandle directory = OpenDirectory(path);
        try
        {
            Lock(directory, path);
            return directory;
        }
        catch (StorageException error) when (error.Fault != StorageFault.InUse)
        {
            directory.Dispose();
            return null;
        }
        catch
        {
            directory.Dispose();
            throw;
        }
    }

    // There fsync leaves the data in the cache of the drive. But some file systems have nothing better.
    private static int SyncOnMac(SafeFileHandle file)
    {
        int result = FControl(file, MacFullSync);
        return result != 0 && Marshal.GetLastPInvokeError() is MacUnsupported or Invalid or NoSuchControl
            ? FSync(file)
            : result;
    }

    private static SafeFileHandle OpenDirectory(string path)
    {
        // Without O_DIRECTORY, whose value depends on the processor.
        int descriptor;
        do
            descriptor = Open(path, OperatingSystem.IsLinux() ? LinuxCloseOnExec : OtherCloseOnExec);
        while (descriptor < 0 && Marshal.GetLastPInvokeError() == Interrupted);
        return descriptor >= 0 ? new SafeFileHandle(descriptor, ownsHandle: true) : throw LastError(path, "opened");
    }

    private static void Repeat(SafeFileHandle handle, Func<SafeFileHandle, int> call, string path, string done)
    {
        while (call(handle) != 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
                throw LastError(path, done);
        }
    }

    private static StorageException LastError(string path, string done)
    {
        int code = Marshal.GetLastPInvokeError();
        return DiskError.Of(code, Marshal.GetPInvokeErrorMessage(code), path, done);
    }

    [LibraryImport(CLibrary, EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int FDataSync(SafeFileHandle file);

    [LibraryImport(CLibrary, EntryPoint = "fsync", SetLastError = true)]
    private static partial int FSync(SafeFileHandle file);

    [LibraryImport(CLibrary, EntryPoint = "fcntl", SetLastError = true)]
    private static partial int FControl(SafeFileHandle file, int command);

    [LibraryImport(CLibrary, EntryPoint = "flock", SetLastError = true)]
    private static partial int FLock(SafeFileHandle file, int operation);

    [LibraryImport(CLibrary, EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);
}
