using System.Net;
using System.Net.Sockets;
using Coordination.Raft.Members;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>A pod returns with a new address, and its old one is silent. The clock stands still.</summary>
public sealed class MovedPeerTests
{
    private static readonly PeerMessage Ping = new PeerMessage.Ping(1, 0, 1, true);

    [Fact]
    public async Task A_link_leaves_the_silent_address_as_soon_as_the_member_dials_from_a_new_one()
    {
        RaftPeer[] members = LoopbackMembers.Make(3);
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var (atFirst, atMoved) = (new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers first = Start(1, [members[0], new RaftPeer(2, $"{silent.LocalEndpoint}")], atFirst);
        await using (TcpPeers before = Start(2, members[..2], new RecordingReceiver()))
        {
            before.Send(1, Ping);
            await atFirst.First;
        }

        await atFirst.NextLossAsync();
        first.Send(2, Ping);
        using Socket unanswered = await silent.AcceptSocketAsync(TestContext.Current.CancellationToken);

        await using TcpPeers moved = Start(2, [members[0], members[2] with { Id = 2 }], atMoved);
        moved.Send(1, Ping);
        await atFirst.NextLossAsync();
        first.Send(2, Ping);

        Assert.Equal(Ping, await atMoved.First);
    }

    /// <summary>A restarted member still has the old address in its options. Its directory has the new one.</summary>
    [Fact]
    public async Task A_link_leaves_the_silent_address_as_soon_as_the_member_dials_from_the_stored_one()
    {
        RaftPeer[] members = LoopbackMembers.Make(2);
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var (atFirst, atMoved) = (new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers first = Start(1, [members[0], new RaftPeer(2, $"{silent.LocalEndpoint}")], atFirst);
        first.Connect(new Membership([new Member(2, IncarnationOf(2), MemberRoles.Voter, members[1].Address)]));
        first.Send(2, Ping);
        using Socket unanswered = await silent.AcceptSocketAsync(TestContext.Current.CancellationToken);

        await using TcpPeers moved = Start(2, members, atMoved);
        moved.Send(1, Ping);
        await atFirst.NextLossAsync();
        first.Send(2, Ping);

        Assert.Equal(Ping, await atMoved.First);
    }

    private static Guid IncarnationOf(byte id) => new(id, 0, 0, new byte[8]);

    private static TcpPeers Start(byte id, RaftPeer[] members, IPeerReceiver receiver)
    {
        var options = new RaftReplicaOptions { Replica = id, Peers = members, TimeProvider = new FakeTimeProvider() };
        var peers = new TcpPeers(options, NullLogger.Instance) { Patience = TimeSpan.FromHours(1) };
        peers.Start(receiver, () => new ReplicaIdentity(id, IncarnationOf(id), default));
        return peers;
    }
}
