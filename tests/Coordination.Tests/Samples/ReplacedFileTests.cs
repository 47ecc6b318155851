using System.Text;
using Coordination.Samples.Server;
using Coordination.Tests.Ensemble;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Samples;

/// <summary>The file of <c>--backup</c>, in a folder that several servers share.</summary>
public sealed class ReplacedFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-replaced-").FullName;

    private string Backup => Path.Combine(_folder, "backup");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Two_writers_at_the_same_time_each_leave_a_whole_file()
    {
        string between = ReplacedFile.Write(Backup, first =>
        {
            first.Write("first "u8);
            first.Flush();
            Write("the second");
            first.Write("one"u8);
            first.Flush();
            return File.ReadAllText(Backup);
        });

        Assert.Equal(("the second", "first one"), (between, File.ReadAllText(Backup)));
        Assert.Equal([Backup], Directory.GetFiles(_folder));
    }

    [Fact]
    public void What_killed_writers_have_left_is_deleted_before_the_next_one_needs_the_room()
    {
        string killed = ReplacedFile.Write(Backup, file => ((FileStream)file).Name);
        string[] left = [killed, Backup + ".tmp"];
        string[] others = [Backup, Backup + ".monday", Backup + ".monday.tmp"];
        foreach (string file in left.Concat(others))
        {
            File.WriteAllText(file, "old");
            File.SetLastWriteTimeUtc(file, new DateTime(2020, 1, 1));
        }

        Assert.False(ReplacedFile.Write(Backup, _ => left.Any(File.Exists)));
        Assert.Equal(others, Directory.GetFiles(_folder).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_backup_on_a_full_heap_is_an_error_and_keeps_the_last_one()
    {
        using var log = new RecordingLogger();
        Write("last");

        new StoredData().Replace(Backup, _ => throw new InsufficientMemoryException(), log);

        Assert.Equal(LogLevel.Error, Assert.Single(log.Lines).Level);
        Assert.Equal("last", File.ReadAllText(Assert.Single(Directory.GetFiles(_folder))));
    }

    [Theory, InlineData(null), InlineData("/dev/stdout")]
    public void A_folder_or_a_device_is_refused_at_the_start(string? device)
    {
        if (device is not null && OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");

        ServerFlags.Parse(["--data", "d", "--backup", device ?? _folder], out string? fault);

        Assert.Contains("--backup", fault, StringComparison.Ordinal);
    }

    private void Write(string text) => ReplacedFile.Write(Backup, file =>
    {
        file.Write(Encoding.UTF8.GetBytes(text));
        return true;
    });
}
