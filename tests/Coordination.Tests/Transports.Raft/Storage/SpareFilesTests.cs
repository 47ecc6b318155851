using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>Old files are overwritten, but only if nobody else can read them. Nothing old shows through.</summary>
/// <remarks>It runs alone: a process that another test starts has a copy of each handle, and hinders leases.</remarks>
[Collection(nameof(SpareFilesTests)), CollectionDefinition(nameof(SpareFilesTests), DisableParallelization = true)]
public sealed class SpareFilesTests : IDisposable
{
    private static readonly byte[] Old = "old content"u8.ToArray();

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-spare-");
    private readonly DiskStorage _storage;

    // Without a lease nothing proves that a file is unused, so none is kept.
    private readonly bool _keeps;

    public SpareFilesTests()
    {
        _storage = StorageThatNeeds(leastFreeBytes: 0);
        _storage.CreateDirectory("log");
        _storage.CreateDirectory("snap");
        _keeps = OperatingSystem.IsLinux() && LinuxFiles.GrantsLeases(_folder);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_file_is_used_again_once_and_only_in_its_directory()
    {
        _storage.DeleteWithoutWaiting([Put("log/old")]);

        using IStorageFile elsewhere = _storage.Reuse("snap/new");
        using IStorageFile first = _storage.Reuse("log/first");
        using IStorageFile second = _storage.Reuse("log/second");

        Assert.Equal((0, _keeps ? Old.Length : 0, 0), (elsewhere.Length, first.Length, second.Length));
        Assert.Equal(["first", "second"], _storage.List("log").Order(StringComparer.Ordinal));
    }

    [Theory, InlineData("log", 32), InlineData("snap", 1)]
    public void Only_few_files_are_kept(string directory, int most)
    {
        for (int round = 0; round < 2; round++)
            _storage.DeleteWithoutWaiting([.. Enumerable.Range(0, 20).Select(i => Put($"{directory}/{round}-{i}"))]);

        Assert.Equal(_keeps ? most : 0, _storage.List(directory).Count);
    }

    [Fact]
    public void A_snapshot_beside_bases_leaves_its_place_to_the_next_old_base()
    {
        Put("snap/old.base");

        _storage.DeleteWithoutWaiting([Put("snap/old.snap")]);
        _storage.DeleteWithoutWaiting(["snap/old.base"]);

        Assert.Equal(_keeps ? ["old.base.spare"] : [], _storage.List("snap"));
    }

    [Fact]
    public void A_disk_with_little_room_keeps_none()
    {
        StorageThatNeeds(leastFreeBytes: 1L << 60).DeleteWithoutWaiting([Put("log/old")]);

        Assert.Empty(_storage.List("log"));
    }

    [Fact]
    public void A_file_that_is_still_read_is_not_overwritten()
    {
        using IStorageFile reader = _storage.Open(Put("snap/old"))!;

        _storage.DeleteWithoutWaiting(["snap/old"]);
        Overwrite("snap/new");

        Assert.Equal(Old, ContentOf(reader));
    }

    [Fact]
    public void A_spare_file_that_somebody_has_opened_is_not_overwritten()
    {
        using IStorageFile reader = _storage.Open(Offer("snap/old.spare"))!;

        Overwrite("snap/new");

        Assert.Equal(Old, ContentOf(reader));
    }

    [Theory, InlineData("snap/old"), InlineData("snap/old.spare")]
    public async Task A_file_with_another_name_is_not_overwritten(string name)
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux"); // Other systems keep no file.
        await LinuxFiles.LinkAsync(_storage.Locate(Put(name)), _storage.Locate("link"));

        _storage.DeleteWithoutWaiting(["snap/old"]);
        Overwrite("snap/new");

        Assert.Equal(Old, await File.ReadAllBytesAsync(_storage.Locate("link"), TestContext.Current.CancellationToken));
        Assert.Equal(["new"], _storage.List("snap"));
    }

    [Theory, InlineData("snap/old"), InlineData("snap/old.spare")]
    public void The_target_of_a_symbolic_link_is_not_overwritten(string name)
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux"); // Other systems keep no file.
        File.CreateSymbolicLink(_storage.Locate(name), _storage.Locate(Put("backup")));

        _storage.DeleteWithoutWaiting(["snap/old"]);
        Overwrite("snap/new");

        Assert.Equal(Old, File.ReadAllBytes(_storage.Locate("backup")));
        Assert.Equal(["new"], _storage.List("snap"));
    }

    [Fact]
    public void A_file_of_an_earlier_process_is_used_only_after_a_sync_of_its_name()
    {
        Put("log/old.spare");

        using IStorageFile before = _storage.Reuse("log/before");
        _storage.DeleteWithoutWaiting(["log/missing"]);
        using IStorageFile after = _storage.Reuse("log/after");

        Assert.Equal((0, _keeps ? Old.Length : 0), (before.Length, after.Length));
    }

    // A power cut could bring its old name back, with the new content.
    [Fact]
    public void A_file_is_not_used_again_if_the_sync_of_its_directory_fails()
    {
        var storage = new DiskStorage(_folder.FullName)
        {
            Spares = _storage.Spares,
            SyncByPath = static path => throw new StorageException(StorageFault.Failed, $"{path} cannot be synced."),
        };

        Assert.Throws<StorageException>(() => storage.DeleteWithoutWaiting([Put("log/old")]));
        using IStorageFile next = storage.Reuse("log/next");

        Assert.Equal((0, _keeps), (next.Length, File.Exists(storage.Locate("log/old.spare"))));
    }

    [Fact]
    public void A_spare_file_may_be_deleted_at_any_time()
    {
        _storage.Delete(Offer("log/old.spare"));

        Overwrite("log/new");

        Assert.Equal(["new"], _storage.List("log"));
    }

    [Fact]
    public void A_full_disk_gets_the_room_of_all_spare_files()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        Put("log/old.spare");
        Put("snap/old.spare");
        Put("snap/needed");
        using IStorageFile full = new DiskStorage("/dev") { Spares = _storage.Spares }.Open("full")!;

        StorageException error = Assert.Throws<StorageException>(() => full.Write(0, [1]));

        Assert.Equal(StorageFault.Full, error.Fault);
        Assert.Equal(["needed"], _storage.List("log").Concat(_storage.List("snap")));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_snapshot_has_nothing_of_a_longer_one(bool isReceived)
    {
        Offer("snap/old.spare");
        var files = new SnapshotFiles(_storage);
        var position = new LogPosition(3, 1);
        using SnapshotFileWriter writer = files.Create(position, isReceived);
        writer.Write("new"u8);

        if (isReceived)
            Assert.Equal("new"u8.ToArray(), ContentOf(writer.File));
        writer.Commit();

        using IReadableFile file = files.Open(position)!;
        Assert.Equal("new"u8.ToArray(), ContentOf(file));
    }

    [Fact]
    public void A_log_in_old_files_ends_cleanly()
    {
        OpenMember(_storage).Dispose();
        File.WriteAllBytes(_storage.Locate("log/long.spare"), [.. Enumerable.Repeat((byte)1, 3 * SegmentBytes)]);
        _storage.DeleteWithoutWaiting(["log/missing"]);
        for (int last = 0; last < 200; last += 20)
        {
            using DataDirectory directory = OpenMember(_storage);
            using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
            Assert.Equal(last, log.Last.Index);
            Assert.All(
                Directory.GetFiles(_storage.Locate("log"), "*.log"),
                static segment => Assert.Equal(SegmentBytes, new FileInfo(segment).Length));
            Assert.Equal(Math.Min(last, 20), recovered.Entries.Count);

            log.Append(Write(Entries(last + 1, last + 20, bytes: 1000)));
            Save(directory.Snapshots, log.Last);
            log.SnapshotAt(log.Last);
        }

        Assert.Empty(Directory.GetFiles(_folder.FullName, "*.torn", SearchOption.AllDirectories));
        Assert.Equal(_keeps, Directory.GetFiles(_storage.Locate("log"), "*.spare").Length > 0);
    }

    private static byte[] ContentOf(IReadableFile file)
    {
        byte[] content = new byte[file.Length];
        file.Read(0, content);
        return content;
    }

    private DiskStorage StorageThatNeeds(long leastFreeBytes) =>
        new(_folder.FullName) { Spares = new(_folder.FullName) { LeastFreeBytes = leastFreeBytes } };

    private string Put(string name)
    {
        File.WriteAllBytes(_storage.Locate(name), Old);
        return name;
    }

    private string Offer(string name)
    {
        _storage.Spares.Offer(Path.GetDirectoryName(_storage.Locate(Put(name)))!);
        return name;
    }

    private void Overwrite(string name)
    {
        using IStorageFile file = _storage.Reuse(name);
        file.Write(0, "new"u8);
    }
}
