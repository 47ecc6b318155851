using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Replica 1 accepts the proof of replica 2, but replica 2 has a mistyped secret and refuses it.</summary>
public sealed class OneSidedRefusalTests
{
    private static readonly PeerMessage Ping = new PeerMessage.Ping(1, 0, 1, true);

    private readonly FakeTimeProvider _time = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);

    /// <summary>The clock stands still, so each connection is brief.</summary>
    [Fact]
    public async Task The_dialling_replica_warns_once_and_stops_saying_that_it_is_connected()
    {
        var (atFirst, log) = (new RecordingReceiver(), new RecordingLogger());
        await using TcpPeers first = Start(1, "secret", PeerRollout.UseSecret, atFirst, log);
        await using TcpPeers second = Start(2, "secert", PeerRollout.AcceptSecret, new(), NullLogger.Instance);

        for (int connections = 0; connections < 10; connections++)
        {
            for (Task next = atFirst.NextConnectionAsync(); !next.IsCompleted; await Task.Yield())
                first.Send(2, Ping);
        }

        Assert.Equal(3, log.Lines.Count(line => line.Id == EventIds.PeerConnected));
        var warning =
            Assert.Single(log.Lines, line => line is { Id: EventIds.PeerUnreachable, Level: LogLevel.Warning });
        Assert.Contains("it closes each connection after the handshake", warning.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, false, 50, 1_000), InlineData(3, true, 50, 1_000), InlineData(9, true, 50, 1_000)]
    [InlineData(3, true, 2_000, 6_000)]
    public void A_connection_that_lasts_ends_the_refusals(int closed, bool areRefusals, int tickMs, int lastingMs)
    {
        var brief = new BriefConnections(_time, TimeSpan.FromMilliseconds(tickMs));
        for (int i = 0; i < closed; i++)
        {
            brief.OnConnected();
            _time.Advance(TimeSpan.FromMilliseconds(lastingMs - 1));
            Assert.False(brief.TakeAcceptance());
            brief.OnClosed();
        }

        Assert.Equal(areRefusals, brief.AreRefusals);
        brief.OnConnected();
        _time.Advance(TimeSpan.FromMilliseconds(lastingMs));

        Assert.Equal((areRefusals, false), (brief.TakeAcceptance(), brief.TakeAcceptance()));
        brief.OnConnected();
        brief.OnClosed();
        Assert.False(brief.AreRefusals);
    }

    private TcpPeers Start(byte id, string secret, PeerRollout round, RecordingReceiver receiver, ILogger log)
    {
        var options = new RaftReplicaOptions
        {
            Replica = id,
            Peers = _members,
            PeerSecret = secret,
            PeerRollout = round,
            TimeProvider = _time,
        };
        var peers = new TcpPeers(options, log) { Patience = TimeSpan.FromHours(1) };
        var identity = new ReplicaIdentity(id, new Guid(id, 0, 0, new byte[8]), default);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
