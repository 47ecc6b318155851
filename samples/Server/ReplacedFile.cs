using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Samples.Server;

/// <summary>
/// Replaces a file so that a power cut or a failing disk leaves the old content or the new one. On Linux it calls fsync
/// itself: <see cref="FileStream.Flush(bool)"/> reports no failure there (as of .NET 10), and cannot sync a directory.
/// </summary>
internal static partial class ReplacedFile
{
    private const string CLibrary = "libc";
    private const int Interrupted = 4; // EINTR
    private const int CloseOnExec = 0x80000; // O_CLOEXEC; O_RDONLY is 0.
    private const string Extension = ".tmp";
    private const string RandomPart = ".????????.???"; // A dot, and the form of Path.GetRandomFileName.

    // An unfinished file that has not changed for this long is left from a killed process.
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(10);

    // The functions are found through the main program, like those that .NET uses to write. So a preloaded library that
    // injects faults sees the syncs too.
    static ReplacedFile() => NativeLibrary.SetDllImportResolver(
        typeof(ReplacedFile).Assembly,
        static (name, _, _) =>
            name == CLibrary && OperatingSystem.IsLinux() ? NativeLibrary.GetMainProgramHandle() : 0);

    /// <summary>Whether a path names no folder and no device. The rename would replace <c>/dev/stdout</c>.</summary>
    public static bool MayBeAt(string path) =>
        path.Length > 0 && !Directory.Exists(path) && Path.GetDirectoryName(Path.GetFullPath(path)) != "/dev";

    /// <summary>
    /// Writes the new content beside the file, syncs it, and renames it. Only the owner may read it. Each call has a
    /// file of its own, because other servers may replace the same file at the same time.
    /// </summary>
    /// <returns>The result of <paramref name="write"/>.</returns>
    public static T Write<T>(string path, Func<Stream, T> write)
    {
        string unfinished = Path.GetFullPath($"{path}.{Path.GetRandomFileName()}{Extension}");
        T result;
        try
        {
            using (FileStream file = Create(unfinished))
            {
                DeleteAbandoned(Path.GetFullPath(path), now: File.GetLastWriteTimeUtc(file.SafeFileHandle));
                result = write(file);
                file.Flush(flushToDisk: !OperatingSystem.IsLinux()); // Only the first sync would report a failure.
                if (OperatingSystem.IsLinux())
                    Sync(file.SafeFileHandle, unfinished);
            }

            File.Move(unfinished, path, overwrite: true);
        }
        finally
        {
            if (File.Exists(unfinished))
                File.Delete(unfinished);
        }

        if (OperatingSystem.IsLinux())
            SyncDirectory(Path.GetDirectoryName(unfinished)!); // Not null: it is the full path of a file.
        return result;
    }

    /// <summary>Deletes the unfinished files of killed processes. A writer that only paused fails to rename.</summary>
    /// <param name="path">The full path of the file to replace.</param>
    /// <param name="now">The time of the file system, which may have another clock than this process.</param>
    private static void DeleteAbandoned(string path, DateTime now)
    {
        var all = new EnumerationOptions { AttributesToSkip = 0, MatchType = MatchType.Simple };
        string folder = Path.GetDirectoryName(path)!; // Not null: it is the full path of a file.
        try
        {
            string[] unfinished = Directory.GetFiles(folder, Path.GetFileName(path) + RandomPart + Extension, all);
            foreach (string file in unfinished.Append(path + Extension)) // Earlier versions have used this name.
            {
                if (File.GetLastWriteTimeUtc(file) < now - LongestPause)
                    File.Delete(file);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // They may belong to another user. The new file is written all the same.
        }
    }

    private static FileStream Create(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        return new FileStream(path, options);
    }

    private static void SyncDirectory(string path)
    {
        int descriptor = Open(path, CloseOnExec);
        if (descriptor < 0)
            throw Unsynced(path);
        using var directory = new SafeFileHandle(descriptor, ownsHandle: true);
        Sync(directory, path);
    }

    private static void Sync(SafeFileHandle handle, string path)
    {
        while (FSync(handle) != 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
                throw Unsynced(path);
        }
    }

    private static IOException Unsynced(string path) =>
        new($"{path} could not be synced: {Marshal.GetLastPInvokeErrorMessage()}.");

    [LibraryImport(CLibrary, EntryPoint = "fsync", SetLastError = true)]
    private static partial int FSync(SafeFileHandle file);

    [LibraryImport(CLibrary, EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);
}
