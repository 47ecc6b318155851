using Coordination.Interop.Tests.Tcp;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// A replica's directory on a disk that can be full, fail, or lose what was not synced (<c>faulty_disk.c</c>, compiled
/// here and loaded into the replica's process), or on a small file system that can really be filled.
/// </summary>
internal sealed class FaultyDisk
{
    private const int SectorBytes = 512;
    private const int PageBytes = 4096;

    // The log takes up to 192 MiB, and a little more for a moment. A large tree takes 21 MiB, up to four times. Only
    // what is used takes memory.
    private const string SmallSize = "size=416m";

    private readonly string? _library;
    private readonly DirectoryInfo _kept;
    private readonly string _filler;

    private FaultyDisk(DirectoryInfo folder, string? library)
    {
        _library = library;
        _filler = Path.Combine(folder.FullName, "filler");
        Data = folder.CreateSubdirectory("data");
        _kept = folder.CreateSubdirectory("kept");
    }

    public DirectoryInfo Data { get; }

    /// <summary>Whether it can do more than a disk does.</summary>
    public bool IsFaulty => _library is not null;

    /// <summary>Whether it is a file system of its own, which <see cref="Fill"/> can fill.</summary>
    public bool IsSmall { get; private init; }

    /// <summary>The directories that were synced, relative to <see cref="Data"/>.</summary>
    public IEnumerable<string> SyncedDirectories =>
        _kept.GetFileSystemInfos("*.synced").Select(link => Path.GetRelativePath(Data.FullName, link.LinkTarget ?? ""));

    /// <summary>What the environment of the replica's process needs, as <c>NAME=VALUE</c>.</summary>
    public string[] Variables => _library is null
        ? []
        : [$"LD_PRELOAD={_library}", $"FAULTY_DISK_ROOT={Data.FullName}", $"FAULTY_DISK_KEPT={_kept.FullName}"];

    /// <summary>Makes as many as are asked for; without a compiler they are plain directories.</summary>
    public static async Task<FaultyDisk[]> CreateAsync(DirectoryInfo folder, int count)
    {
        string library = Path.Combine(folder.FullName, "faulty_disk.so");
        string source = Path.Combine(AppContext.BaseDirectory, "Replicas", "faulty_disk.c");
        (int ExitCode, string Output, string Errors)? compiled = await OtherProgram.RunAsync(
            "gcc", ["-std=gnu11", "-Wall", "-O2", "-shared", "-fPIC", "-o", library, source, "-ldl", "-pthread"]);
        if (compiled is not null)
            Assert.Equal((0, "", ""), compiled);
        return [.. Enumerable.Range(1, count).Select(i =>
            new FaultyDisk(folder.CreateSubdirectory($"{i}"), compiled is null ? null : library))];
    }

    /// <summary>
    /// Mounts a small tmpfs. The caller is root and has a mount namespace of its own, with which the tmpfs ends.
    /// </summary>
    public static async Task<FaultyDisk> MountSmallAsync(DirectoryInfo folder)
    {
        DirectoryInfo small = folder.CreateSubdirectory("small");
        Assert.Equal(
            (0, "", ""),
            await OtherProgram.RunAsync("mount", ["-t", "tmpfs", "-o", SmallSize, "tmpfs", small.FullName]));
        return new FaultyDisk(small, library: null) { IsSmall = true };
    }

    /// <summary>Takes all room that is left on a small disk, as another program would.</summary>
    public void Fill()
    {
        Assert.True(IsSmall, "This would fill the disk of the machine.");
        using var filler = new FileStream(_filler, FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        byte[] pages = new byte[256 * PageBytes];
        try
        {
            while (true)
                filler.Write(pages);
        }
        catch (IOException)
        {
            // The last write has taken what there was.
        }
    }

    /// <summary>Gives back the room that <see cref="Fill"/> has taken.</summary>
    public void MakeRoom() => File.Delete(_filler);

    /// <summary>Makes it ready for another process. The last one has ended, perhaps in the middle of a write.</summary>
    public void PrepareStart() => Array.ForEach(_kept.GetFiles("*.undo"), UndoFile.CutTornRecord);

    /// <summary>Replaces the disk by an empty one. Its process has ended.</summary>
    public void Replace()
    {
        Data.Delete(recursive: true);
        Data.Create();
        Array.ForEach(_kept.GetFileSystemInfos(), static file => file.Delete());
    }

    /// <summary>Lists the files in <c>snap</c> that match a pattern.</summary>
    public string[] FindSnapshotFiles(string pattern)
    {
        try
        {
            return Directory.GetFiles(Path.Combine(Data.FullName, "snap"), pattern);
        }
        catch (DirectoryNotFoundException)
        {
            return []; // The disk was just replaced.
        }
    }

    /// <summary>Whether a file has reached a length, and no file of this length has unsynced writes.</summary>
    public bool IsSynced(FileInfo file, long length)
    {
        file.Refresh();
        return file is { Exists: true } && file.Length == length
            && !_kept.GetFiles("*.file").Any(kept => kept.Exists && kept.Length == length);
    }

    /// <summary>From now on there is no room for anything, or there is some again.</summary>
    public void SetFull(bool isFull) => Set("full", isFull);

    /// <summary>From now on all writes fail with an errno that <c>faulty_disk.c</c> lists.</summary>
    public void FailWrites(int errno) => Set($"error-{errno}", isThere: true);

    /// <summary>From now on every sync fails, or none does.</summary>
    public void SetFailing(bool isFailing) => Set("failing", isFailing);

    /// <summary>The next sync fails with such an errno, and later ones succeed.</summary>
    public void FailOneSync(int errno) => Set($"once-{errno}", isThere: true);

    /// <summary>Whether a sync has got the error of <see cref="FailOneSync"/>.</summary>
    public bool HasFailedOneSync(int errno) => !File.Exists(Path.Combine(_kept.FullName, $"once-{errno}"));

    /// <summary>From now on no sync returns. The task ends when one has begun.</summary>
    public Task HangAsync()
    {
        Set("hanging", isThere: true);
        return Pace.WaitUntilAsync(
            () => Task.FromResult(File.Exists(Path.Combine(_kept.FullName, "hung"))), "Nothing is synced.");
    }

    /// <summary>
    /// The power is gone, and the process with it: of each file a drawn number of the writes that no sync has covered
    /// is there, and the next one in part. Or the disk had its own order, and any of their sectors are there.
    /// </summary>
    public void LoseUnsynced(Random random)
    {
        foreach (FileInfo undo in _kept.GetFiles("*.undo"))
        {
            string path = Path.ChangeExtension(undo.FullName, "file");
            if (File.Exists(path) && random.Next(2) == 0)
                LoseLastWrites(path, UndoFile.Read(undo), random);
            else if (File.Exists(path))
                LoseSectors(path, UndoFile.Read(undo), random);
            File.Delete(path);
            undo.Delete();
        }
    }

    private static void LoseLastWrites(string path, List<ReplacedBytes> writes, Random random)
    {
        using FileStream file = File.Open(path, FileMode.Open, FileAccess.ReadWrite);
        int stay = random.Next(writes.Count + 1);
        for (int i = writes.Count - 1; i >= stay; i--)
        {
            ReplacedBytes write = writes[i];
            int kept = i == stay ? random.Next(write.Count / SectorBytes + 1) * SectorBytes : 0;
            file.Position = write.Offset + kept;
            if (kept < write.Bytes.Length)
                file.Write(write.Bytes.AsSpan(kept));
            file.SetLength(Math.Max(write.Length, kept == 0 ? 0 : write.Offset + kept));
        }
    }

    // Each sector goes back to what it was after a drawn number of the writes. What a file has gained is zeros then.
    private static void LoseSectors(string path, List<ReplacedBytes> writes, Random random)
    {
        using FileStream file = File.Open(path, FileMode.Open, FileAccess.ReadWrite);
        var stay = new Dictionary<long, int>();
        for (int i = writes.Count - 1; i >= 0; i--)
        {
            ReplacedBytes write = writes[i];
            byte[] before = new byte[write.Count];
            write.Bytes.CopyTo(before, 0);
            for (int at = 0, length; at < write.Count; at += length)
            {
                (long sector, long within) = Math.DivRem(write.Offset + at, SectorBytes);
                length = (int)Math.Min(write.Count - at, SectorBytes - within);
                stay.TryAdd(sector, random.Next(writes.Count + 1));
                if (i < stay[sector])
                    continue;
                file.Position = write.Offset + at;
                file.Write(before, at, length);
            }
        }
    }

    private void Set(string name, bool isThere)
    {
        string path = Path.Combine(_kept.FullName, name);
        if (isThere)
            File.WriteAllBytes(path, []);
        else
            File.Delete(path);
    }
}
