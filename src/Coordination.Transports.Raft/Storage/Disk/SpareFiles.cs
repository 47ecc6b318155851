using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Keeps old segments and snapshots, so that new ones can overwrite them. A sync of blocks that a file already has
/// needs no journal. Beside a full load, 70 MiB/s to new files cost 21 % of the throughput, and 10 % to old ones.
/// An operator may delete spare files at any time.
/// </summary>
/// <param name="root">The directory of the replica.</param>
internal sealed class SpareFiles(string root)
{
    public const string Extension = ".spare";

    // A busy replica with 1,000,000 znodes gives up about 25 segments at a time.
    private const int MostSegments = 32;

    // The files that may be overwritten, by their directories.
    private readonly Dictionary<string, Stack<string>> _offered = [];
    private readonly Lock _gate = new();

    // Held while files are deleted. A name is gone before its room is free. Taking a file does not wait for that.
    private readonly Lock _freeing = new();

    /// <summary>The free room that the disk must have for a file to be kept, in bytes.</summary>
    public long LeastFreeBytes { get; init; } = 4L << 30;

    /// <summary>Whether <see cref="Trim"/> would delete a file, also one that an earlier process has left.</summary>
    public bool AreTooMany => Directories.Any(directory => IsTooMany(directory, List(directory).Length));

    private string[] Directories =>
        [Path.Combine(root, SegmentName.Directory), Path.Combine(root, SnapshotFiles.Directory)];

    /// <summary>
    /// Renames a file that is no longer needed. Returns false if it is not kept, and the caller must delete it.
    /// </summary>
    /// <param name="path">The file.</param>
    /// <param name="file">The only handle that the caller has to it.</param>
    public bool TryKeep(string path, SafeFileHandle file)
    {
        string directory = DirectoryOf(path);
        try
        {
            return List(directory).Length < MostIn(directory)
                && !IsSmallBesideBases(path)
                && HasRoom(directory, RandomAccess.GetLength(file))
                && IsUnused(path, file)
                && TrySetAside(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Makes a file a spare one, however many there are. Call <see cref="Trim"/> later.</summary>
    public static bool TrySetAside(string path)
    {
        try
        {
            File.Move(path, path + Extension, overwrite: true);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>
    /// Deletes the spare files that are too many, or have no room. Any thread may call it, even after the replica
    /// has ended.
    /// </summary>
    public void Trim()
    {
        foreach (string directory in Directories)
        {
            string[] files = List(directory);
            for (int left = files.Length; IsTooMany(directory, left); left--)
            {
                lock (_freeing)
                    Delete(files[left - 1]);
            }
        }
    }

    /// <summary>
    /// Allows the spare files of a directory to be overwritten. The thread that keeps files calls it after a sync of
    /// the directory. Before that, a power cut could bring an old name back with new content.
    /// </summary>
    public void Offer(string directory)
    {
        var files = new Stack<string>(List(directory));
        lock (_gate)
            _offered[directory] = files;
    }

    /// <summary>Opens a spare file of the same directory, and gives it this name. Null if there is none.</summary>
    public SafeFileHandle? TryTake(string path)
    {
        string? spare;
        lock (_gate)
        {
            if (!_offered.TryGetValue(DirectoryOf(path), out Stack<string>? files) || !files.TryPop(out spare))
                return null;
        }

        SafeFileHandle? file = null;
        try
        {
            file = DiskStorage.OpenHandle(spare, FileMode.Open);
            if (IsUnused(spare, file))
            {
                File.Move(spare, path, overwrite: true);
                return file;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A new file does as well.
        }

        file?.Dispose();
        Delete(spare);
        return null;
    }

    /// <summary>Deletes all spare files. Returns when their room is free, also if another thread frees it.</summary>
    public void DeleteAll()
    {
        lock (_gate)
            _offered.Clear();
        lock (_freeing)
        {
            foreach (string file in Directories.SelectMany(List))
                Delete(file);
        }
    }

    // The target of a symbolic link belongs to somebody else.
    private static bool IsUnused(string path, SafeFileHandle file) =>
        new FileInfo(path).LinkTarget is null && FileUse.IsExclusive(file, names: 1);

    // A snapshot beside bases is small. As the only spare file, it would leave no place for the next old base.
    private static bool IsSmallBesideBases(string path) =>
        path.EndsWith(SnapshotFiles.Extension, StringComparison.Ordinal)
        && Directory.EnumerateFiles(DirectoryOf(path), $"*{BaseName.Extension}").Any();

    private static int MostIn(string directory) =>
        Path.GetFileName(directory) == SegmentName.Directory ? MostSegments : 1;

    private bool IsTooMany(string directory, int files) =>
        files > MostIn(directory) || (files > 0 && !HasRoom(directory, bytes: 0));

    private bool HasRoom(string directory, long bytes) => DiskStorage.FreeBytesIn(directory) >= LeastFreeBytes + bytes;

    private static string DirectoryOf(string path) => Path.GetDirectoryName(path) ?? "";

    private static string[] List(string directory)
    {
        try
        {
            return Directory.GetFiles(directory, $"*{Extension}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static void Delete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // It is offered again after the next snapshot.
        }
    }
}
