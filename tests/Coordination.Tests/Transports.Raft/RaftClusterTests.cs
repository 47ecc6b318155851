using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Coordination.Tests.Ensemble.Internal;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Three replicas over sockets and on the machine's disk, as applications have them.</summary>
public sealed class RaftClusterTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-cluster-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(3);
    private PeerTlsOptions? _tls;
    private (string? Own, string? Accepted) _secrets = ("secret", null);
    private PeerRollout _rollout;
    private ILoggerFactory _log = NullLoggerFactory.Instance;

    private delegate Task<IReadOnlyList<RaftPeer>> Registry(CancellationToken cancellationToken);

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Two_of_three_go_on_and_the_third_catches_up_when_it_is_back(bool isEncrypted)
    {
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=Member", IPAddress.Loopback);
        var tls = new PeerTlsOptions { Certificate = () => certificate, Authorities = () => authority.Authorities };
        if (isEncrypted)
            (_tls, _secrets) = (tls, default);
        RaftReplica[] replicas = [.. _members.Select(Start)];
        ITransport[] transports = [.. replicas.Select(replica => replica.Transport)];
        await using (CoordinationClient client = await CoordinationClient.ConnectOverAnyAsync(transports))
        {
            await client.CreateAsync("/a", "before"u8.ToArray());
            await replicas[0].DisposeAsync();
            await client.SetAsync("/a", "after"u8.ToArray());
        }

        replicas[0] = Start(_members[0]);
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[0].Transport))
        {
            await client.SyncAsync("/a");
            Assert.Equal("after"u8.ToArray(), (await client.GetAsync("/a")).Data);
        }

        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    [Fact]
    public async Task The_secret_is_changed_while_the_cluster_runs()
    {
        TestScale.SkipIfQuick();
        RaftReplica[] replicas = [.. _members.Select(Start)];

        foreach ((string, string?) secrets in new[] { ("secret", "new"), ("new", "secret"), ("new", (string?)null) })
        {
            _secrets = secrets;
            await RestartAndWriteAsync(replicas);
        }

        Assert.Equal(4 + 9, replicas[^1].Ensemble.ZnodeCount);
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    [Fact]
    public async Task The_secret_is_replaced_by_TLS_while_the_cluster_runs()
    {
        TestScale.SkipIfQuick();
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=Member", IPAddress.Loopback);
        RaftReplica[] replicas = [.. _members.Select(Start)];
        _tls = new PeerTlsOptions { Certificate = () => certificate, Authorities = () => authority.Authorities };
        PeerRollout[] rounds =
        [
            PeerRollout.AcceptTls, PeerRollout.UseTls, PeerRollout.None,
            PeerRollout.UseSecret, PeerRollout.AcceptSecret,
        ];

        foreach (PeerRollout round in rounds)
        {
            _rollout = round;
            await RestartAndWriteAsync(replicas);
        }

        (_rollout, _secrets) = (PeerRollout.None, default);
        await RestartAndWriteAsync(replicas);

        Assert.Equal(4 + 18, replicas[^1].Ensemble.ZnodeCount);
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    [Fact]
    public async Task An_address_in_use_has_its_own_code()
    {
        await using RaftReplica first = Start(_members[0]);
        RaftPeer second = _members[0] with { Id = 2 };

        var refused = Assert.Throws<SocketException>(() => Start(second, [second], find: null));

        Assert.Equal(SocketError.AddressAlreadyInUse, refused.SocketErrorCode);
    }

    [Fact]
    public async Task Replicas_whose_logger_throws_find_each_other()
    {
        _log = new ThrowingLogger();
        RaftReplica[] replicas = [.. _members.Select(Start)];

        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[0].Transport))
            await client.CreateAsync("/a");

        Assert.DoesNotContain(replicas, replica => replica.Failed.IsCancellationRequested);
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    [Fact]
    public async Task Replicas_that_know_only_themselves_find_each_other_by_a_registry()
    {
        // Replica 1 is told of all, and the others learn of it when it dials.
        RaftReplica[] replicas =
        [
            .. _members.Select(member => Start(member, [member], _ =>
                Task.FromResult<IReadOnlyList<RaftPeer>>(_members[(member.Id - 1)..]))),
        ];

        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[2].Transport))
            await client.CreateAsync("/a");

        Assert.Equal([1, 2, 3], replicas[2].Members.Select(member => (int)member.Id));
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    [Theory]
    [InlineData(0, 3, false, "With FindPeers, Peers must name this replica and no other.")]
    [InlineData(3, 3, false, "With FindPeers, Peers must name this replica and no other.")]
    [InlineData(1, 1, false, "FounderCount is 1; it must be from 2 to 7.")]
    [InlineData(1, 8, false, "FounderCount is 8; it must be from 2 to 7.")]
    [InlineData(1, 3, true, "Replica 1 is an observer, but with FindPeers 1 to 3 must vote.")]
    public void Options_that_contradict_discovery_are_refused(int peers, int founders, bool observes, string fault)
    {
        var options = new RaftReplicaOptions
        {
            Directory = _directory,
            Peers = [.. _members[..peers].Select(member => member with { IsObserver = observes })],
            FindPeers = _ => Task.FromResult<IReadOnlyList<RaftPeer>>([]),
            FounderCount = founders,
        };

        Assert.Equal(fault, Assert.Throws<OptionsValidationException>(() => RaftReplica.Start(options)).Message);
    }

    // Such founders would all start, and then fail to write their first entry, or wait for one that cannot start.
    [Theory]
    [InlineData(65, 65)]
    [InlineData(2, 255)]
    public void More_members_than_a_cluster_can_have_are_refused(int count, byte last)
    {
        RaftPeer[] peers = [.. Enumerable.Range(1, count - 1).Append(last).Select(id =>
            _members[0] with { Id = (byte)id, IsObserver = id > 1 })];

        var refused = Assert.Throws<OptionsValidationException>(() => Start(_members[0], peers, find: null));

        Assert.Equal("Peers may name 64 members, with numbers up to 254.", refused.Message);
    }

    private async Task RestartAndWriteAsync(RaftReplica[] replicas)
    {
        for (int i = 0; i < replicas.Length; i++)
        {
            await replicas[i].DisposeAsync();
            replicas[i] = Start(_members[i]);
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[i].Transport);
            await client.CreateAsync("/a-", mode: CreateMode.PersistentSequential);
        }
    }

    private RaftReplica Start(RaftPeer member) => Start(member, _members, find: null);

    private RaftReplica Start(RaftPeer member, RaftPeer[] peers, Registry? find) => RaftReplica.Start(new()
    {
        Directory = Path.Combine(_directory, $"{member.Id}"),
        Replica = member.Id,
        Peers = peers,
        FindPeers = find is null ? null : find.Invoke,
        PeerSecret = _secrets.Own,
        AcceptedPeerSecret = _secrets.Accepted,
        PeerTls = _tls,
        PeerRollout = _rollout,
        LoggerFactory = _log,
        ShutdownTimeout = TimeSpan.FromMinutes(1),
    });
}
