using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Tests.Tree.Reference.Scripts;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Imports;

/// <summary>The files of a real ZooKeeper become a cluster of ours, as its own next start would have them.</summary>
public sealed class ZooKeeperImportTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-import-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(null)]
    [InlineData("gz")]
    [InlineData("snappy")]
    public async Task All_that_a_killed_one_has_is_there_with_its_stats_and_sessions(string? compression)
    {
        await using ZooKeeperServer server = await StartAsync(compression);
        SessionTicket ticket = await FillAndKillAsync(server);

        RaftReplica.ImportZooKeeper(_directory, server.DataDirectory);
        await server.StartAgainAsync();
        IReadOnlyList<string> expected = await StoredZnodes.ReadAsync(TransportOf(server));

        await using RaftReplica replica = Start();
        IReadOnlyList<string> ours = await StoredZnodes.ReadAsync(replica.Transport);
        Assert.Equal([], ours.Except(expected));
        Assert.Equal(expected.Count, ours.Count);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            replica.Transport, new CoordinationClientOptions { Resume = ticket });
        Assert.Equal(ticket.Id, client.Session.Id);
        Assert.Equal(["/kinds/ephemeral"], await client.GetEphemeralsAsync());
    }

    [Fact]
    public async Task A_damaged_snapshot_and_a_torn_end_of_the_log_are_left_out_as_by_ZooKeeper()
    {
        await using ZooKeeperServer server = await StartAsync();
        await FillAndKillAsync(server);
        Cut(FilesOf(server, "snapshot.")[^1], missing: 1);
        Cut(FilesOf(server, "log.")[^1], missing: 1);

        RaftReplica.ImportZooKeeper(_directory, server.DataDirectory, acceptLoss: true);
        await server.StartAgainAsync();
        IReadOnlyList<string> expected = await StoredZnodes.ReadAsync(TransportOf(server));

        await using RaftReplica replica = Start();
        IReadOnlyList<string> ours = await StoredZnodes.ReadAsync(replica.Transport);
        Assert.Equal([], ours.Except(expected));
        Assert.Equal(expected.Count, ours.Count);
    }

    [Fact]
    public async Task A_damaged_transaction_is_refused_as_by_ZooKeeper()
    {
        await using ZooKeeperServer server = await StartAsync();
        await FillAndKillAsync(server);
        string log = FilesOf(server, "log.")[^1];
        byte[] bytes = File.ReadAllBytes(log);
        bytes[50] ^= 1;
        File.WriteAllBytes(log, bytes);

        IOException refused = Assert.ThrowsAny<IOException>(() =>
            RaftReplica.ImportZooKeeper(_directory, server.DataDirectory));

        Assert.StartsWith($"{log} is damaged: the transaction at offset 16 ", refused.Message);
        await Assert.ThrowsAsync<InvalidOperationException>(server.StartAgainAsync);
    }

    private static string[] FilesOf(ZooKeeperServer server, string prefix) =>
    [
        .. Directory.GetFiles(Path.Combine(server.DataDirectory, "version-2"), $"{prefix}*")
            .OrderBy(file => Convert.ToInt64(Path.GetExtension(file)[1..], 16)),
    ];

    /// <summary>Cuts a file behind the last byte that is not 0, and some more.</summary>
    private static void Cut(string path, int missing)
    {
        using FileStream file = File.Open(path, FileMode.Open);
        byte[] bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        // A snapshot that the server had only begun may be empty.
        file.SetLength(Math.Max(0, bytes.AsSpan().LastIndexOfAnyExcept((byte)0) + 1 - missing));
    }

    private static async Task<ZooKeeperServer> StartAsync(string? compression = null)
    {
        Counterpart.Require(ZooKeeperInstallation.Missing);
        return await ZooKeeperServer.StartAsync(new ZooKeeperServerOptions
        {
            SuperDigest = Credential.Super.Id.Id,
            SnapshotInterval = 300,
            SnapshotCompression = compression,
        });
    }

    private static async Task<SessionTicket> FillAndKillAsync(ZooKeeperServer server)
    {
        await using ZooKeeperFilling filling = await ZooKeeperFilling.BeginAsync(TransportOf(server));
        await filling.PassAsync();
        await server.KillAsync();
        string newest = FilesOf(server, "log.")[^1];
        if (File.ReadAllBytes(newest).AsSpan().LastIndexOfAnyExcept((byte)0) < 16)
            File.Delete(newest); // The server was killed before it wrote more than the header.
        return filling.Ticket;
    }

    private static TcpTransport TransportOf(ZooKeeperServer server) =>
        new(ConnectionString.Parse(server.ConnectString));

    private RaftReplica Start() => RaftReplica.Start(new RaftReplicaOptions
    {
        Directory = _directory,
        SuperDigest = Credential.Super.Id.Id,
        ReapInterval = TimeSpan.FromHours(24),
    });
}
