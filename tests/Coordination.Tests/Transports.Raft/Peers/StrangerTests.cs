using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Who dials a replica's port for its peers, and is none.</summary>
public sealed class StrangerTests : IAsyncDisposable
{
    private readonly TaskCompletionSource _refused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly RecordingLogger _log;
    private readonly IPEndPoint _port = new(IPAddress.Loopback, FreePorts.Draw(1)[0]);
    private TcpPeers? _peers;

    public StrangerTests()
    {
        _log = new RecordingLogger
        {
            Told = id =>
            {
                if (id == EventIds.PeerRefused)
                    _refused.TrySetResult();
            },
        };
    }

    public ValueTask DisposeAsync() => _peers?.DisposeAsync() ?? default;

    [Fact]
    public Task One_that_is_no_replica_is_refused_and_named() =>
        CheckRefusedAsync("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"u8, "it is not a replica");

    [Fact]
    public Task One_of_a_later_version_is_refused_and_named() =>
        CheckRefusedAsync("COORPEER\u0063\0"u8, "it speaks the protocol versions 99 to 99, and this replica 1");

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task One_that_leaves_without_a_word_as_a_health_check_is_no_warning(bool hasTls, bool resets)
    {
        using var authority = new TestAuthority();
        using X509Certificate2 own = authority.Issue("CN=Member", IPAddress.Loopback);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => authority.Authorities };
        Start(hasTls ? tls : null);

        using (var check = new Socket(SocketType.Stream, ProtocolType.Tcp) { LingerState = new(resets, 0) })
            await check.ConnectAsync(_port);

        await _refused.Task.WaitAsync(TestContext.Current.CancellationToken);

        Assert.DoesNotContain(_log.Lines, static line => line.Level >= LogLevel.Warning);
    }

    // A replica does so when its members change, for example while the cluster is founded.
    [Theory, InlineData(false), InlineData(true)]
    public async Task One_that_resets_the_connection_during_its_hello_is_no_warning(bool hasTls)
    {
        using var authority = new TestAuthority();
        using X509Certificate2 own = authority.Issue("CN=Member", IPAddress.Loopback);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => authority.Authorities };
        Start(hasTls ? tls : null);
        byte[] begin = hasTls ? [0x16, 3, 1] : "COOR"u8.ToArray(); // 0x16 begins a handshake of TLS.

        using (var dialler = new Socket(SocketType.Stream, ProtocolType.Tcp) { LingerState = new(true, 0) })
        {
            await dialler.ConnectAsync(_port);
            await dialler.SendAsync(begin);
        }

        await _refused.Task.WaitAsync(TestContext.Current.CancellationToken);
        Assert.DoesNotContain(_log.Lines, static line => line.Level >= LogLevel.Warning);
    }

    private void Start(PeerTlsOptions? tls)
    {
        var options = new RaftReplicaOptions { Peers = [new RaftPeer(1, $"{_port}")], PeerTls = tls };
        _peers = new TcpPeers(options, _log) { Patience = TimeSpan.FromMinutes(1) };
        _peers.Start(new Nobody(), static () => default);
    }

    private Task CheckRefusedAsync(ReadOnlySpan<byte> begin, string reason)
    {
        byte[] hello = new byte[1000]; // Longer than any.
        begin.CopyTo(hello);
        return CheckRefusedAsync(hello, reason);
    }

    private async Task CheckRefusedAsync(byte[] hello, string reason)
    {
        Start(tls: null);
        using var stranger = new TcpClient(AddressFamily.InterNetwork);
        await stranger.ConnectAsync(_port);
        EndPoint? own = stranger.Client.LocalEndPoint;
        await stranger.GetStream().WriteAsync(hello);

        // The refusal is logged before the connection is closed.
        await ReadToEndAsync(stranger.GetStream());

        Assert.Contains(_log.Lines, line => line.Text.Contains($"{own}", StringComparison.Ordinal)
            && line.Text.Contains(reason, StringComparison.Ordinal));
    }

    private static async Task ReadToEndAsync(NetworkStream stream)
    {
        try
        {
            while (await stream.ReadAsync(new byte[100]) > 0)
            {
            }
        }
        catch (IOException)
        {
            // It was reset, as it had said more than was read.
        }
    }

    private sealed class Nobody : IPeerReceiver
    {
        public void OnMessage(ReplicaIdentity from, PeerMessage message) => Assert.Fail("Nobody was let in.");

        public void OnUnreachable(byte peer)
        {
            // There are no others.
        }
    }
}
