using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Imports;
using Coordination.Tree;

namespace Coordination.Tests.Transports.Raft.Imports;

/// <summary>Snapshots of a ZooKeeper that was upgraded from an old version, or was busy while it wrote them.</summary>
public sealed class OddSnapshotTests : IDisposable
{
    private const long Next = ZooKeeperFiles.SnapshotZxid + 1;

    private readonly ZooKeeperFiles _files = new();
    private readonly RecordingLogger _log = new();
    private readonly string _replica = Directory.CreateTempSubdirectory("coordination-import-").FullName;

    public void Dispose()
    {
        _files.Dispose();
        _log.Dispose();
        Directory.Delete(_replica, recursive: true);
    }

    [Fact]
    public async Task A_tree_without_the_znode_of_the_config_gets_one()
    {
        _files.Znodes.Remove(new("/zookeeper/config"));

        await using RaftReplica replica = Import();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        Assert.Equal(Acl.ReadOnly, (await client.GetAclAsync("/zookeeper/config")).Acl);
    }

    /// <summary>The server has started a minute after its machine, so the id has the bits of a time to live.</summary>
    [Fact]
    public async Task A_znode_of_a_session_of_server_255_stays_ephemeral()
    {
        const long session = (255L << 56) | (60_000L << 16);
        _files.Sessions.Add(session);
        _files.Znodes.Add(new("/lock", Owner: session));

        await using RaftReplica replica = Import();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        Assert.Equal(new SessionId(session), (await client.GetAsync("/lock")).Stat.EphemeralOwner);
    }

    [Fact]
    public async Task A_missing_acl_comes_from_the_log_or_else_allows_nothing()
    {
        _files.Znodes.AddRange([new("/created", Acl: 7), new("/deleted", Acl: 7), new("/lost", Acl: 8)]);
        _files.Create(Next, "/created");
        _files.Delete(Next + 1, "/deleted");

        await using RaftReplica replica = Import();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        Assert.Equal(Acl.ReadOnly, (await client.GetAclAsync("/created")).Acl);
        var refused = await Assert.ThrowsAsync<RequestRejectedException>(() => client.GetAsync("/lost").AsTask());
        Assert.Equal(ErrorCode.NoAuth, refused.Code);
        Assert.Matches("ACLs of 1 znodes.* One is /lost", Assert.Single(_log.Lines).Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_name_that_is_no_longer_valid_is_refused_until_it_is_deleted(bool isInLog)
    {
        const string path = "/a\u007f";
        if (!isInLog)
            _files.Znodes.Add(new(path));
        _files.Create(Next, isInLog ? path : "/other");

        IOException refused = Assert.ThrowsAny<IOException>(Import);
        _files.Delete(Next + 1, path);
        await using RaftReplica replica = Import();

        Assert.Contains("U+007F at index 2. Delete it in ZooKeeper", refused.Message, StringComparison.Ordinal);
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public async Task Ephemeral_znodes_without_a_session_are_warned_of()
    {
        _files.Znodes.Add(new("/lives", Owner: long.MinValue | 60_000)); // A time to live of ZooKeeper 3.5.3.

        await using RaftReplica replica = Import();

        Assert.Matches("^1 ephemeral znodes.* One is /lives", Assert.Single(_log.Lines).Text);
    }

    [Fact]
    public async Task An_acl_may_have_a_null_id()
    {
        _files.HasNullId = true;
        _files.Znodes.Add(new("/custom", Acl: 1));

        await using RaftReplica replica = Import();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        var refused = await Assert.ThrowsAsync<RequestRejectedException>(() => client.GetAsync("/custom").AsTask());
        Assert.Equal(ErrorCode.NoAuth, refused.Code);
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void Any_damage_of_the_newest_snapshot_leads_to_the_older_one()
    {
        _files.WriteSnapshot();
        _files.Create(Next, "/a");
        _files.Znodes.AddRange([new("/a"), new("/only-in-the-newest")]);
        _files.Sessions.Add(7);
        _files.HasNullId = true;
        _files.WriteSnapshot(Next);
        string path = Path.Combine(_files.Folder, $"snapshot.{Next:x}");
        byte[] whole = File.ReadAllBytes(path);

        for (int at = 0; at < whole.Length; at += TestScale.Factor == 1 ? 7 : 1)
        {
            int end = Math.Min(whole.Length, at + 200);
            RequireOlder([.. whole[..at], .. new byte[end - at], .. whole[end..]]);
            RequireOlder([.. whole[..at], (byte)~whole[at], .. whole[(at + 1)..]]);
        }

        void RequireOlder(byte[] damaged)
        {
            using var log = new RecordingLogger();
            File.WriteAllBytes(path, damaged);

            ZnodeTree tree = new ZooKeeperImport(log, acceptsLoss: false).Read(_files.Folder, logDirectory: null);

            Assert.Equal((Next, _files.Znodes.Count - 1), (tree.LastZxid.Value, tree.ZnodeCount));
            Assert.Equal(EventIds.ImportLeftSnapshotOut, Assert.Single(log.Lines).Id);
        }
    }

    private RaftReplica Import()
    {
        _files.WriteSnapshot();
        RaftReplica.ImportZooKeeper(_replica, _files.Folder, _files.Folder, _log, acceptLoss: true);
        return RaftReplica.Start(new RaftReplicaOptions { Directory = _replica });
    }
}
