using Coordination.Transports.Raft;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Tests.Transports.Raft;

/// <summary>The examples in the documentation of the package.</summary>
public sealed class RaftExampleTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-examples-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_backup_has_what_a_client_wrote()
    {
        string file = Path.Combine(_folder, "backup");
        await WriteBackupAsync(Path.Combine(_folder, "first"), file);
        string directory = Path.Combine(_folder, "second");
        await using (FileStream backup = File.OpenRead(file))
            await RaftReplica.RestoreAsync(directory, backup);

        await using RaftReplica restored = RaftReplica.Start(new RaftReplicaOptions { Directory = directory });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(restored.Transport);
        Assert.NotNull(await client.ExistsAsync("/orders"));
    }

    [Fact]
    public async Task A_host_has_a_replica_of_its_own()
    {
        string directory = Path.Combine(_folder, "hosted");
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.AddCoordination(c => c.UseRaft(o => o.Directory = directory));
        using IHost host = builder.Build();
        await host.StartAsync();

        Assert.Null(await host.Services.GetRequiredService<ICoordinationClient>().ExistsAsync("/orders"));
        await host.StopAsync();
    }

    private static async Task WriteBackupAsync(string directory, string file)
    {
        await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = directory });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        await client.CreateAsync("/orders");
        var durable = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            BufferSize = 1_048_576,
            Options = FileOptions.WriteThrough, // On Linux, Flush(true) does not report a failure of the disk.
        };
        await using (var backup = new FileStream(file + ".new", durable))
            await replica.BackupAsync(backup);

        File.Move(file + ".new", file, overwrite: true); // A failure keeps the last backup.
    }
}
