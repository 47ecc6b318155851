using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>A replica that was let in, and says what nobody can read.</summary>
public sealed class UnreadablePeerTests : IAsyncDisposable
{
    private static readonly PeerMessage Sound = new PeerMessage.Pong(1, 2, 3);

    private readonly RecordingLogger _log = new();
    private readonly Ears _ears = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(3);
    private readonly TcpPeers _peers;

    public UnreadablePeerTests()
    {
        _peers = new TcpPeers(new RaftReplicaOptions { Peers = _members }, _log) { Patience = TimeSpan.FromMinutes(1) };
        _peers.Start(_ears, static () => IdentityOf(1));
    }

    public ValueTask DisposeAsync() => _peers.DisposeAsync();

    [Fact]
    public Task A_message_that_was_changed_on_its_way()
    {
        byte[] frame = Frame(Sound);
        frame[^1] ^= 1;
        return CheckGivenUpAsync(frame, "a message does not match its checksum");
    }

    [Fact]
    public Task A_message_that_is_too_long() => CheckGivenUpAsync(
        [0xff, 0xff, 0xff, 0xff, .. new byte[100]],
        "a message has 4294967295 bytes, and the limit is 33554432");

    [Theory]
    [InlineData(0, "a message cannot be read")]
    [InlineData(1, "a message has format 99, and this version reads format 1")]
    public Task A_message_of_an_unknown_kind_or_format(int place, string reason)
    {
        byte[] frame = Frame(Sound);
        frame[PeerFrame.HeaderBytes + place] = 99;
        BitConverter.TryWriteBytes(frame.AsSpan(sizeof(int)), Checksum.Of(frame.AsSpan(PeerFrame.HeaderBytes)));
        return CheckGivenUpAsync(frame, reason);
    }

    /// <summary>
    /// Its connection is closed, and the log names it once. The others go on, and it does by its next connection.
    /// </summary>
    private async Task CheckGivenUpAsync(byte[] frame, string reason)
    {
        using Socket other = await DialAsync(3);
        using Socket bad = await DialAsync(2);
        await bad.SendAsync(frame);

        Assert.Equal("2 is lost", await _ears.NextAsync());
        Assert.True(await IsClosedAsync(bad));
        await other.SendAsync(Frame(Sound));
        Assert.Equal($"3 says {Sound}", await _ears.NextAsync());
        using Socket again = await DialAsync(2);
        await again.SendAsync(Frame(Sound));
        Assert.Equal($"2 says {Sound}", await _ears.NextAsync());
        Assert.Equal(
            $"Replica 1 refused a connection from replica 2 at {bad.LocalEndPoint} to its port for members: {reason}.",
            Assert.Single(_log.Lines, line => line.Text.Contains("replica 2", StringComparison.Ordinal)).Text);
    }

    private async Task<Socket> DialAsync(byte from)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPEndPoint.Parse(_members[0].Address));
        PeerHandshake.Dial(new NetworkStream(socket), new PeerHello(IdentityOf(from), Port: 1), to: 1, secret: []);
        return socket;
    }

    private static async Task<bool> IsClosedAsync(Socket socket)
    {
        try
        {
            return await socket.ReceiveAsync(new byte[1], TestContext.Current.CancellationToken) == 0;
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.ConnectionReset)
        {
            return true; // It had said more than was read.
        }
    }

    private static ReplicaIdentity IdentityOf(byte id) => new(id, new Guid(id, 0, 0, new byte[8]), default);

    private static byte[] Frame(PeerMessage message)
    {
        byte[] frame = new byte[PeerFrame.HeaderBytes + PeerCodec.MostBytesOf(message)];
        return frame[..PeerFrame.Write(message, frame)];
    }

    private sealed class Ears : IPeerReceiver
    {
        private readonly Channel<string> _heard = Channel.CreateUnbounded<string>();

        public ValueTask<string> NextAsync() => _heard.Reader.ReadAsync(TestContext.Current.CancellationToken);

        public void OnMessage(ReplicaIdentity from, PeerMessage message) =>
            _heard.Writer.TryWrite($"{from.ReplicaId} says {message}");

        public void OnUnreachable(byte peer) => _heard.Writer.TryWrite($"{peer} is lost");
    }
}
