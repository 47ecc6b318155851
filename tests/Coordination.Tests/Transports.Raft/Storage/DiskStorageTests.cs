using System.IO.Pipes;
using Coordination.Transports.Raft.Storage;
using Microsoft.Win32.SafeHandles;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

public sealed class DiskStorageTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-storage-");
    private readonly DiskStorage _storage;

    public DiskStorageTests() => _storage = new DiskStorage(Path.Combine(_folder.FullName, "data", "1"));

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_disk_that_does_not_tell_its_free_room_does_not_count_as_full()
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS"); // Windows asks the drive, even for a missing directory.

        Assert.Equal(long.MaxValue, _storage.FreeBytes); // The directory does not exist yet.

        _storage.CreateDirectory("");

        Assert.InRange(_storage.FreeBytes, 1, long.MaxValue - 1);
    }

    [Fact]
    public void A_log_on_disk_is_read_back()
    {
        for (int i = 1; i <= 3; i++)
        {
            using DataDirectory directory = OpenMember(_storage);
            using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
            Assert.Equal((i - 1) * 10, recovered.Entries.Count);
            log.Append(Write(Entries((i * 10) - 9, i * 10, bytes: 1000)));
        }
    }

    /// <summary>Under another name it cannot be opened, as if no file handle were free.</summary>
    [Fact]
    public void The_locked_directory_is_synced_without_opening_it()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");

        using (OpenMember(_storage))
        {
            Directory.Move(_storage.Locate(SegmentName.Directory), _storage.Locate("elsewhere"));
            Assert.Null(Record.Exception(() => _storage.SyncDirectory(SegmentName.Directory)));
        }

        Assert.Throws<StorageException>(() => _storage.SyncDirectory(SegmentName.Directory));
    }

    /// <summary>Its handle comes from a stream that nobody keeps.</summary>
    [Fact]
    public void A_new_file_stays_open_after_a_garbage_collection()
    {
        _storage.CreateDirectory("log");
        using IStorageFile file = _storage.Create("log/a");

        GC.Collect();
        GC.WaitForPendingFinalizers();
        file.Write(0, "kept"u8);

        Assert.Equal(4, file.Length);
    }

    [Fact]
    public void Files_that_are_deleted_without_waiting_lose_their_names_at_once_and_their_room_later()
    {
        List<string> names = CreateFiles(100);
        var later = new LaterWork();
        DiskStorage keepingNone = KeepingNoSpares(later);

        keepingNone.DeleteWithoutWaiting(["log/missing", .. names, "log/missing too"]);
        string[] withoutHandle = [.. _storage.List("log").Order(StringComparer.Ordinal)];
        later.Run();

        Assert.Equal(Enumerable.Range(64, 36).Select(i => $"{i}.spare"), withoutHandle);
        Assert.Empty(_storage.List("log"));
    }

    [Fact]
    public void A_file_that_is_reused_before_its_room_was_freed_stays()
    {
        List<string> names = CreateFiles(65);
        var later = new LaterWork();
        DiskStorage keepingNone = KeepingNoSpares(later);
        keepingNone.DeleteWithoutWaiting(names);

        using (IStorageFile next = keepingNone.Reuse("log/next"))
            next.Write(0, "kept"u8);
        Assert.Equal(["next"], _storage.List("log")); // It was the spare file.
        later.Run();

        Assert.Equal(["next"], _storage.List("log"));
        Assert.Equal("kept", File.ReadAllText(_storage.Locate("log/next")));
    }

    [Theory]
    [InlineData("log", 33, 0, 32)]
    [InlineData("log", 3, 1L << 60, 0)]
    [InlineData("snap", 2, 0, 1)]
    [InlineData("snap", 1, 1L << 60, 0)]
    public void Too_many_spare_files_of_a_killed_process_are_deleted_later(
        string directory, int files, long leastFreeBytes, int kept)
    {
        CreateFiles(files, directory).ForEach(name => _storage.Rename(name, name + SpareFiles.Extension));
        var later = new LaterWork();
        string root = _storage.Locate("");
        var next = new DiskStorage(root)
        {
            Spares = new SpareFiles(root) { LeastFreeBytes = leastFreeBytes },
            Background = later,
        };

        next.DeleteWithoutWaiting([]);
        int before = _storage.List(directory).Count;
        later.Run();

        Assert.Equal((files, kept), (before, _storage.List(directory).Count));
    }

    [Fact]
    public void A_directory_has_one_replica_at_a_time()
    {
        using (OpenMember(_storage))
        {
            StorageException error = Assert.Throws<StorageException>(() => OpenMember(_storage));
            Assert.Equal(StorageFault.InUse, error.Fault);
            Assert.StartsWith(_storage.Locate("lock"), error.Message);
        }

        OpenMember(_storage).Dispose();
    }

    [Fact]
    public void A_directory_stays_held_if_the_file_that_says_so_is_deleted()
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS"); // The file cannot be deleted there.

        using (OpenMember(_storage))
        {
            File.Delete(_storage.Locate("lock"));

            StorageException error = Assert.Throws<StorageException>(() => OpenMember(_storage));
            Assert.Equal(StorageFault.InUse, error.Fault);
        }

        OpenMember(_storage).Dispose();
    }

    [Fact]
    public void A_replica_starts_in_a_directory_that_its_start_script_has_locked()
    {
        string root = _storage.Locate("");
        Directory.CreateDirectory(root);
        using SafeFileHandle? script = Posix.LockDirectory(root);

        OpenMember(_storage).Dispose();
        OpenMember(_storage).Dispose();
    }

    [Fact]
    public void A_sync_that_fails_is_told()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");

        using var pipe = new AnonymousPipeServerStream();
        using var handle = new SafeFileHandle(pipe.SafePipeHandle.DangerousGetHandle(), ownsHandle: false);

        StorageException error = Assert.Throws<StorageException>(() => Posix.SyncData(handle, "pipe"));

        Assert.Equal(StorageFault.Failed, error.Fault);
        Assert.StartsWith("pipe could not be synced: ", error.Message);
    }

    [Fact]
    public void A_full_disk_is_told()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");

        using IStorageFile? file = new DiskStorage("/dev").Open("full");

        StorageException error = Assert.Throws<StorageException>(() => file!.Write(0, [1]));

        Assert.Equal(StorageFault.Full, error.Fault);
        Assert.Equal("/dev/full could not be written at offset 0: the disk is full.", error.Message);
    }

    [Fact]
    public void A_path_that_is_no_directory_is_told()
    {
        string path = Path.Combine(_folder.FullName, "file");
        File.WriteAllText(path, "");

        StorageException error = Assert.Throws<StorageException>(() => OpenMember(new DiskStorage(path)));

        Assert.Equal(StorageFault.Failed, error.Fault);
        Assert.Contains(path, error.Message);
    }

    private List<string> CreateFiles(int count, string directory = "log")
    {
        List<string> names = [.. Enumerable.Range(0, count).Select(i => $"{directory}/{i}")];
        _storage.CreateDirectory(directory);
        names.ForEach(name => _storage.Create(name).Dispose());
        return names;
    }

    private DiskStorage KeepingNoSpares(LaterWork later) => new(_storage.Locate(""))
    {
        Spares = new SpareFiles(_storage.Locate("")) { LeastFreeBytes = 1L << 60 },
        Background = later,
    };
}
