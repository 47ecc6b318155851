using System.Net;
using System.Net.Http.Headers;
using Coordination.Ensemble;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Server.Admin;

namespace Coordination.Tests.Transports.Raft;

/// <summary>What AdminServer sends as a snapshot is a backup, from whichever ensemble it comes.</summary>
public sealed class SnapshotCommandTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-snapshot-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_durable_ensemble_is_restored_from_it()
    {
        await using RaftReplica replica =
            RaftReplica.Start(new RaftReplicaOptions { Directory = Path.Combine(_directory, "old") });

        await RestoreAsync(replica.Transport, replica.Ensemble);
    }

    [Fact]
    public async Task An_ensemble_in_memory_moves_to_a_disk_by_it()
    {
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start();

        await RestoreAsync(ensemble.Transport, ensemble.Ensemble);
    }

    [Fact]
    public async Task A_server_without_a_majority_sends_none()
    {
        var alone = new EnsembleUnderTest(options => options.ServesReadOnly = true);
        alone.Connect().Create("/a");
        alone.Ensemble.Suspend();
        alone.Pass(2_000);
        Assert.Equal("read-only", alone.Ensemble.Mode);

        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => DownloadAsync(alone.Ensemble));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
    }

    private async Task RestoreAsync(ITransport transport, CoordinationEnsemble ensemble)
    {
        await using CoordinationClient before = await CoordinationClient.ConnectAsync(transport);
        await before.CreateAsync("/kept", "as it was"u8.ToArray());
        string directory = Path.Combine(_directory, "new");
        Zxid saved = await RaftReplica.RestoreAsync(directory, new MemoryStream(await DownloadAsync(ensemble)));

        await using RaftReplica restored = RaftReplica.Start(new RaftReplicaOptions { Directory = directory });
        await using CoordinationClient after = await CoordinationClient.ConnectAsync(restored.Transport);
        ZNode kept = await after.GetAsync("/kept");

        Assert.Equal("as it was"u8.ToArray(), kept.Data);
        Assert.True(restored.Ensemble.LastZxid > saved);
    }

    private static async Task<byte[]> DownloadAsync(CoordinationEnsemble ensemble)
    {
        await using CoordinationServer server = CoordinationServer.Start(ensemble, new CoordinationServerOptions
        {
            EndPoint = new IPEndPoint(IPAddress.Loopback, 0),
            AllowSnapshotCommand = true,
        });
        await using AdminServer admin = AdminServer.Start(server, port: 0);
        using var http = new HttpClient { BaseAddress = new Uri($"http://{admin.EndPoint}") };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("digest", "ada:secret");
        return await http.GetByteArrayAsync(
            new Uri("/commands/snapshot", UriKind.Relative), TestContext.Current.CancellationToken);
    }
}
