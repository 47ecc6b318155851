using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>An operator removes the directory of a running replica, and starts another replica at its path.</summary>
public sealed class ReplacedDirectoryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-replaced-").FullName;

    public ReplacedDirectoryTests()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
    }

    private string Data => Path.Combine(_folder, "data");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory, InlineData(true), InlineData(false)]
    public void The_first_replica_fails_and_the_second_keeps_its_log(bool isMoved)
    {
        using DataDirectory first = OpenMember(new DiskStorage(Data));
        using WriteAheadLog firstLog = WriteAheadLog.Open(first, out _);
        if (isMoved)
            Directory.Move(Data, $"{Data}.old");
        else
            Directory.Delete(Data, recursive: true);
        using DataDirectory second = OpenMember(new DiskStorage(Data));
        using (WriteAheadLog secondLog = WriteAheadLog.Open(second, out _))
            secondLog.Append(Write(Entries(1, 3)));

        StorageException error = Assert.Throws<StorageException>(
            () => firstLog.Append(Write(Entries(1, 1, bytes: first.Options.SegmentBytes))));

        Assert.StartsWith($"{Data} was moved or deleted", error.Message, StringComparison.Ordinal);
        Assert.True(error.IsDisplaced);
        WriteAheadLog.Open(second, out RecoveredLog recovered).Dispose();
        Assert.Equal(3, recovered.Entries.Count);
    }

    [Fact]
    public void A_log_does_not_go_on_behind_a_deleted_segment()
    {
        using DataDirectory directory = OpenMember(new DiskStorage(Data));
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        log.Append(Write(Entries(1, 1)));
        File.Delete(Directory.GetFiles(Path.Combine(Data, "log"), $"*{SegmentName.Extension}").Single());

        StorageException error = Assert.Throws<StorageException>(
            () => log.Append(Write(Entries(2, 2, bytes: directory.Options.SegmentBytes))));

        Assert.True(error.IsDisplaced);
    }

    [Fact]
    public void The_first_replica_changes_no_file_of_the_second()
    {
        var storage = new DiskStorage(Data);
        using DataDirectory first = OpenMember(storage);
        Directory.Move(Data, $"{Data}.old");
        using DataDirectory second = OpenMember(new DiskStorage(Data));
        File.WriteAllText(storage.Locate("snap/a"), "kept");
        Action[] changes =
        [
            () => storage.Create("snap/a"), () => storage.Reuse("snap/a"), () => storage.Rename("snap/a", "snap/b"),
            () => storage.Delete("snap/a"), () => storage.DeleteWithoutWaiting(["snap/a"]),
        ];

        Assert.All(changes, change => Assert.Throws<StorageException>(change));

        Assert.Equal("kept", File.ReadAllText(storage.Locate("snap/a")));
    }

    [Fact]
    public void A_directory_that_is_moved_behind_a_link_stays_the_same()
    {
        var storage = new DiskStorage(Data);
        using DataDirectory directory = OpenMember(storage);
        Func<bool> isInPlace = storage.Follow(DurableMark.Name);

        Directory.Move(Data, $"{Data}.new");
        Directory.CreateSymbolicLink(Data, $"{Data}.new");
        storage.Create("snap/a").Dispose();

        Assert.True(File.Exists($"{Data}.new/snap/a"));
        Assert.True(isInPlace());
    }
}
