using Coordination.Transports.Raft.Storage;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>A deleted file is shortened before it is closed, but only if nobody else can read it.</summary>
public sealed class DeletedFileTests : IDisposable
{
    private const int Length = 10 << 20;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-deleted-");
    private readonly string _path;
    private readonly SafeFileHandle _file;

    public DeletedFileTests()
    {
        _path = Path.Combine(_folder.FullName, "file");
        _file = File.OpenHandle(_path, FileMode.Create, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
        RandomAccess.SetLength(_file, Length);
    }

    public void Dispose()
    {
        _file.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public void A_file_of_nobody_else_is_shortened_if_a_lease_proves_that()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux"); // Only Linux tells whether others have a file open.

        File.Delete(_path);

        // The same descriptor, which outlives the call.
        DeletedFile.Free(new SafeFileHandle(_file.DangerousGetHandle(), ownsHandle: false), _folder.FullName);

        if (LinuxFiles.GrantsLeases(_folder))
            Assert.InRange(RandomAccess.GetLength(_file), 1, Length / 2);
        else
            Assert.Equal(Length, RandomAccess.GetLength(_file));
    }

    [Fact]
    public void A_file_that_is_still_read_stays_whole()
    {
        using SafeFileHandle reader = File.OpenHandle(_path, share: FileShare.ReadWrite | FileShare.Delete);
        File.Delete(_path);

        DeletedFile.Free(_file, _folder.FullName);

        Assert.True(_file.IsClosed);
        Assert.Equal(Length, RandomAccess.GetLength(reader));
    }

    [Fact]
    public async Task A_file_with_another_name_stays_whole()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux"); // Other systems shorten no file.

        string link = Path.Combine(_folder.FullName, "link");
        await LinuxFiles.LinkAsync(_path, link);
        File.Delete(_path);

        DeletedFile.Free(_file, _folder.FullName);

        Assert.Equal(Length, new FileInfo(link).Length);
    }

    [Theory]
    [InlineData(12, 0, 2), InlineData(12, 500, 2), InlineData(12, 2_000, 30)]
    [InlineData(4_000, 10_000, 2), InlineData(4_000, 20_000, 30)]
    public void Room_comes_back_slowly_only_on_a_disk_that_has_plenty(long leftMiB, long freeMiB, int restMs) =>
        Assert.Equal(restMs, DeletedFile.RestMs(leftMiB << 20, freeMiB << 20));
}
