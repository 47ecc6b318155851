using Coordination.Samples.Server;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Raft.Imports;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>What <c>samples/Server</c> logs while it fills its directory.</summary>
public sealed class FillingLogTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-filling-").FullName;
    private readonly RecordingLogger _log = new();

    private string Data => Path.Combine(_folder, "data");

    private string Source => Path.Combine(_folder, "source");

    private string BackupFile => Path.Combine(_folder, "backup");

    private IEnumerable<string> Lines => _log.Lines.Select(static line => line.Text);

    public void Dispose()
    {
        _log.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_restoration_names_its_backup_and_the_last_zxid()
    {
        Zxid saved = await SaveAsync();

        await new StoredData { Restored = BackupFile }.FillAsync(Data, _log);

        Assert.Equal([$"Restoring {BackupFile} into {Data}.", $"Filled {Data}. The last zxid is {saved}."], Lines);
    }

    [Fact]
    public async Task An_import_names_its_source_and_the_last_zxid()
    {
        using var files = new ZooKeeperFiles();
        files.WriteSnapshot();
        files.Create(0x65, "/a");

        await new StoredData { Imported = files.Folder }.FillAsync(Data, _log);

        Assert.Equal([$"Importing {files.Folder} into {Data}.", $"Filled {Data}. The last zxid is 0x65."], Lines);
    }

    [Fact]
    public async Task An_import_that_lacks_transactions_is_refused_until_its_flag_accepts_that()
    {
        using var files = new ZooKeeperFiles();
        files.WriteSnapshot();
        files.Create(0x65, "/a");
        files.Create(0x67, "/c");
        string[] flags = ["--data", Data, "--import", files.Folder];

        IOException refused = await Assert.ThrowsAnyAsync<IOException>(() => FillAsync(flags));
        await FillAsync([.. flags, "--accept-import-loss"]);

        Assert.EndsWith("with --accept-import-loss.", FlagFault.OfFiles(refused.Message), StringComparison.Ordinal);
        Assert.Single(_log.Lines, static line => line.Id == EventIds.ImportMissesTransactions);
        Assert.Equal($"Filled {Data}. The last zxid is 0x67.", Lines.Last());

        Task FillAsync(string[] arguments) => ServerFlags.Parse(arguments, out _).Stored.FillAsync(Data, _log);
    }

    [Fact]
    public async Task A_salvage_names_its_survivors_and_the_last_zxid()
    {
        Zxid saved = await SaveAsync();

        await new StoredData { Salvaged = [Source] }.FillAsync(Data, _log);

        Assert.Equal([$"Salvaging {Source} into {Data}.", $"Filled {Data}. The last zxid is {saved}."], Lines);
    }

    [Fact]
    public async Task A_restoration_that_fails_logs_only_its_beginning()
    {
        File.WriteAllText(BackupFile, "no backup");

        await Assert.ThrowsAnyAsync<IOException>(() => new StoredData { Restored = BackupFile }.FillAsync(Data, _log));

        Assert.Equal([$"Restoring {BackupFile} into {Data}."], Lines);
    }

    [Fact]
    public async Task Without_a_source_nothing_is_logged()
    {
        await new StoredData().FillAsync(Data, _log);

        Assert.Empty(Lines);
    }

    private async Task<Zxid> SaveAsync()
    {
        await using RaftReplica source =
            RaftReplica.Start(new() { Directory = Source, ShutdownTimeout = TimeSpan.FromMinutes(1) });
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(source.Transport))
            await client.CreateAsync("/kept");
        await using FileStream file = File.Create(BackupFile);
        return await source.BackupAsync(file);
    }
}
