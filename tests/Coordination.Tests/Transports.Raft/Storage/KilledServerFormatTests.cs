using System.Text;
using Coordination.Testing;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>
/// <c>Goldens/server-1.txt</c> is the directory that <c>samples/Server</c> left when it was killed, with a snapshot and
/// later writes in its log. It is never written again, and it opens for ever.
/// </summary>
public sealed class KilledServerFormatTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-golden-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_replica_serves_it_from_real_files()
    {
        foreach ((string name, SimulatedFile file) in GoldenDisk.Read("server-1.txt").Files)
        {
            var path = new FileInfo(Path.Combine(_folder.FullName, name));
            path.Directory?.Create();
            await File.WriteAllBytesAsync(path.FullName, file.Bytes);
        }

        await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = _folder.FullName });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        Assert.Equal("second", await ReadAsync("/config"));
        Assert.Equal("one", await ReadAsync("/queue/item-0000000000"));
        Assert.Equal("two", await ReadAsync("/queue/item-0000000001"));
        Assert.Equal("held", await ReadAsync("/owner")); // It is ephemeral, and its session has 30 s left.
        Assert.Null(await client.ExistsAsync("/gone"));
        Assert.Equal(
            "/queue/item-0000000002",
            (await client.CreateAsync("/queue/item-", mode: CreateMode.PersistentSequential)).Value);

        async Task<string> ReadAsync(ZPath path) => Encoding.UTF8.GetString((await client.GetAsync(path)).Data.Span);
    }
}
