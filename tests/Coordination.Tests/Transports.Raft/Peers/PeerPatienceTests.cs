using System.Net;
using System.Net.Sockets;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>
/// The other side of a connection is there and does nothing, as a process that is stopped or a machine that hangs: it
/// is given up, and the log says so.
/// </summary>
public sealed class PeerPatienceTests : IAsyncDisposable
{
    private readonly RecordingLogger _log = new();
    private readonly Lost _lost = new();
    private readonly TcpListener _other = new(IPAddress.Loopback, 0);
    private readonly RaftPeer _self = LoopbackMembers.Make(1)[0];
    private readonly TcpPeers _peers;

    public PeerPatienceTests()
    {
        _other.Start();
        var options = new RaftReplicaOptions { Peers = [_self, new RaftPeer(2, $"{_other.LocalEndpoint}")] };
        _peers = new TcpPeers(options, _log) { Patience = TimeSpan.FromMilliseconds(100) };
        _peers.Start(_lost, static () => IdentityOf(1));
    }

    public async ValueTask DisposeAsync()
    {
        await _peers.DisposeAsync();
        _other.Dispose();
    }

    [Fact]
    public async Task One_that_is_dialled_and_does_not_answer()
    {
        _peers.Send(2, new PeerMessage.Ping(1, 0, 1, true));

        await _lost.Peer(2);
        Assert.Contains(_log.Lines, line => line.Text == "Replica 1 cannot connect to replica 2 at "
            + $"{_other.LocalEndpoint}, and tries again: it has not answered for 0.1 s.");
    }

    [Fact]
    public async Task One_that_reads_no_more()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(_other.LocalEndpoint);
        using Socket frozen = await _other.AcceptSocketAsync();
        socket.SendTimeout = 100;
        await using var stream = new PeerStream(socket);
        socket.Blocking = false;

        SocketException error = Assert.Throws<SocketException>(() => stream.Write(new byte[64 << 20]));

        Assert.Equal(SocketError.TimedOut, error.SocketErrorCode);
    }

    [Fact]
    public async Task One_that_dials_and_says_nothing()
    {
        using var silent = new TcpClient(AddressFamily.InterNetwork);
        await silent.ConnectAsync(IPEndPoint.Parse(_self.Address));

        Assert.Equal(0, await silent.GetStream().ReadAsync(new byte[1]));
        Assert.Contains(_log.Lines, line => line.Text == $"Replica 1 refused a connection from "
            + $"{silent.Client.LocalEndPoint} to its port for members: it has not answered for 0.1 s.");
    }

    private static ReplicaIdentity IdentityOf(byte id) => new(id, new Guid(id, 0, 0, new byte[8]), default);

    private sealed class Lost : IPeerReceiver
    {
        private readonly TaskCompletionSource<byte> _peer = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public async Task Peer(byte id) =>
            Assert.Equal(id, await _peer.Task.WaitAsync(TestContext.Current.CancellationToken));

        public void OnMessage(ReplicaIdentity from, PeerMessage message) => Assert.Fail("Nobody has said anything.");

        public void OnUnreachable(byte peer) => _peer.TrySetResult(peer);
    }
}
