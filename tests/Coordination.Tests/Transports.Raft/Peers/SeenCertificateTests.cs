using System.Net;
using System.Security.Cryptography.X509Certificates;
using Coordination.Raft.Members;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Replica 2 dials replica 1, which answers. The certificate of 2 has no host name that 1 knows.</summary>
public sealed class SeenCertificateTests : IDisposable
{
    private static readonly PeerMessage Ping = new PeerMessage.Ping(1, 0, 1, true);

    private readonly FakeTimeProvider _time = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(3);
    private readonly TestAuthority _authority = new();
    private readonly X509Certificate2 _first;
    private X509Certificate2 _second;
    private string? _targetHost;

    public SeenCertificateTests()
    {
        _first = _authority.Issue("CN=first.test", IPEndPoint.Parse(_members[0].Address).Address);
        _second = _authority.Issue("CN=second.test");
    }

    private RaftPeer Left => _members[2] with { Id = 2 };

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
        _authority.Dispose();
    }

    [Fact]
    public async Task A_member_that_has_moved_is_answered() => Assert.True(await IsAnsweredAsync(Left));

    [Fact]
    public async Task A_member_whose_addition_was_missed_is_answered() =>
        Assert.True(await IsAnsweredAsync(known: null));

    /// <summary>Replica 1 catches up, and learns of the addition before it learns of the move.</summary>
    [Fact]
    public async Task A_member_that_has_moved_is_answered_after_an_older_address_has_become_known() =>
        Assert.True(await IsAnsweredAsync(known: null, afterwards: first => first.Connect(
            new Membership([new Member(2, IncarnationOf(2), MemberRoles.Voter, Left.Address)]))));

    [Fact]
    public async Task A_replica_with_the_number_of_another_member_is_answered() =>
        Assert.True(await IsAnsweredAsync(Left, first => first.Connect(
            new Membership([new Member(2, Guid.NewGuid(), MemberRoles.Voter, Left.Address)])), isStranger: true));

    [Fact]
    public async Task Another_certificate_at_the_address_is_refused()
    {
        using X509Certificate2 shown = _second;

        Assert.False(await IsAnsweredAsync(known: null, afterwards: _ => _second = _authority.Issue("CN=other.test")));
    }

    [Fact]
    public async Task A_configured_address_must_still_be_in_the_certificate() =>
        Assert.False(await IsAnsweredAsync(_members[1]));

    [Fact]
    public async Task The_target_host_must_still_be_in_the_certificate()
    {
        _targetHost = "all.test";

        Assert.False(await IsAnsweredAsync(known: null));
    }

    /// <summary>All members have moved, so none can dial the other at a stored address.</summary>
    [Theory]
    [InlineData("CN=left.test", false, true)]
    [InlineData("CN=other.test", true, true)]
    [InlineData("CN=other.test", false, false)]
    [InlineData("CN=left.test", true, false, true)]
    public async Task At_a_discovered_address_a_certificate_has_that_host_or_the_stored_one(
        string subject, bool hasAddress, bool isAccepted, bool isForeign = false)
    {
        using var foreign = new TestAuthority();
        using X509Certificate2 shown = (isForeign ? foreign : _authority)
            .Issue(subject, hasAddress ? [IPEndPoint.Parse(_members[1].Address).Address] : []);
        var (atFirst, atSecond) = (new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers first = Start(1, [_members[0]], () => _first, targetHost: null, atFirst);
        await using TcpPeers second = Start(2, [_members[1]], () => shown, targetHost: null, atSecond);
        first.Connect(new Membership([new Member(2, IncarnationOf(2), MemberRoles.Voter, "left.test:1")]));
        first.Suggest([_members[1]]);
        Task loss = atFirst.NextLossAsync();

        first.Send(2, Ping);

        Assert.Equal(isAccepted, await Task.WhenAny(atSecond.First, loss) != loss);
    }

    private static Guid IncarnationOf(byte id) => new(id, 0, 0, new byte[8]);

    private async Task<bool> IsAnsweredAsync(
        RaftPeer? known, Action<TcpPeers>? prepare = null, Action<TcpPeers>? afterwards = null, bool isStranger = false)
    {
        var (atFirst, atSecond) = (new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers first =
            Start(1, known is null ? [_members[0]] : [_members[0], known], () => _first, _targetHost, atFirst);
        await using TcpPeers second = Start(2, _members[..2], () => _second, targetHost: null, atSecond);
        prepare?.Invoke(first);
        second.Send(1, Ping);
        await atFirst.First;
        afterwards?.Invoke(first);

        // There are at most two addresses to try.
        for (int attempt = 0; attempt < 2 && !atSecond.First.IsCompleted; attempt++)
        {
            Task loss = atFirst.NextLossAsync();
            if (isStranger)
                first.Answer(atFirst.Sender, Ping);
            else
                first.Send(2, Ping);
            await Task.WhenAny(atSecond.First, loss);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal((0, 0), (atFirst.OtherCluster, atSecond.OtherCluster));
        return atSecond.First.IsCompleted;
    }

    private TcpPeers Start(
        byte id, RaftPeer[] members, Func<X509Certificate2> certificate, string? targetHost, IPeerReceiver receiver)
    {
        var tls = new PeerTlsOptions
        {
            Certificate = certificate,
            Authorities = () => _authority.Authorities,
            TargetHost = targetHost,
        };
        var options = new RaftReplicaOptions { Replica = id, Peers = members, PeerTls = tls, TimeProvider = _time };
        var peers = new TcpPeers(options, NullLogger.Instance) { Patience = TimeSpan.FromMinutes(1) };
        var identity = new ReplicaIdentity(id, IncarnationOf(id), default);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
