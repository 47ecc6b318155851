using Coordination.Raft.Members;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Another replica with the number of member 2 dials member 1.</summary>
public sealed class NamesakeTests : IDisposable
{
    private static readonly PeerMessage Ping = new PeerMessage.Ping(1, 0, 1, true);

    private readonly FakeTimeProvider _time = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);
    private readonly RecordingReceiver _atFirst = new();
    private readonly RecordingLogger _log = new();

    public void Dispose() => _log.Dispose();

    [Theory, InlineData(true), InlineData(false)]
    public async Task It_does_not_get_the_messages_for_the_member_while_that_is_down(bool hasItsAddress)
    {
        await using TcpPeers first = StartFirst();
        var heard = new RecordingReceiver();
        await using TcpPeers namesake = hasItsAddress ? Start(_members, 2, heard) : await StartNamesakeAsync(heard);

        for (int attempt = 0; attempt < 4; attempt++)
        {
            first.Send(2, Ping);
            Task loss = _atFirst.NextLossAsync();
            Assert.Same(loss, await Task.WhenAny(heard.First, loss));
            _time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>The member may lead, or may be receiving a snapshot.</summary>
    [Fact]
    public async Task Its_end_is_not_taken_for_the_end_of_the_member()
    {
        await using TcpPeers first = StartFirst();
        for (int start = 0; start < 5; start++)
        {
            var heard = new RecordingReceiver();
            await using TcpPeers namesake = await StartNamesakeAsync(heard);
            first.Answer(_atFirst.Sender, Ping);
            await heard.First;
        }

        Assert.False(_atFirst.NextLossAsync().IsCompleted);
    }

    /// <summary>Its connection stays, so it does not dial again.</summary>
    [Fact]
    public async Task When_it_replaces_the_member_it_is_still_reached_where_it_has_dialled_from()
    {
        await using TcpPeers first = StartFirst();
        var heard = new RecordingReceiver();
        await using TcpPeers successor = await StartNamesakeAsync(heard);
        var added = new Member(2, _atFirst.Sender.Incarnation, MemberRoles.Voter, _members[1].Address);

        first.Connect(new Membership([added], version: 2));

        for (int attempt = 0; attempt < 4 && !heard.First.IsCompleted; attempt++)
        {
            first.Send(2, Ping);
            await Task.WhenAny(heard.First, _atFirst.NextLossAsync());
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.True(heard.First.IsCompleted);
    }

    /// <summary>Linux dials from 127.0.0.1, where it does not listen.</summary>
    [Fact]
    public async Task At_the_address_of_the_member_it_is_answered_although_it_dials_from_another()
    {
        _members[1] = new RaftPeer(2, $"127.0.0.2:{FreePorts.Draw(1)[0]}");
        await using TcpPeers first = StartFirst();
        var heard = new RecordingReceiver();
        await using TcpPeers successor = Start(_members, 2, heard);
        successor.Send(1, Ping);
        await _atFirst.NextMessageAsync();

        for (int attempt = 0; attempt < 5_000 && !heard.First.IsCompleted; attempt++)
        {
            first.Answer(_atFirst.Sender, Ping);
            first.Send(2, Ping);
            await _atFirst.NextLossAsync();
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.True(heard.First.IsCompleted);
    }

    /// <summary>Each attempt to reach the member ends the connection that carries the answers.</summary>
    [Fact]
    public async Task At_the_address_of_the_member_it_is_not_said_to_refuse_connections()
    {
        await using TcpPeers first = StartFirst();
        await using TcpPeers successor = Start(_members, 2, new RecordingReceiver());
        successor.Send(1, Ping);
        await _atFirst.NextMessageAsync();

        for (int attempt = 0; attempt < 30; attempt++)
        {
            first.Answer(_atFirst.Sender, Ping);
            first.Send(2, Ping);
            await _atFirst.NextLossAsync();
            _time.Advance(TimeSpan.FromMilliseconds(100));
        }

        Assert.DoesNotContain(_log.Lines, line => line.Text.Contains("closes each", StringComparison.Ordinal));
    }

    /// <summary>It has replaced the member while the first was away, and leads.</summary>
    [Fact]
    public async Task With_a_cluster_it_gets_messages_and_answers_over_one_connection()
    {
        await using TcpPeers first = StartFirst();
        var heard = new RecordingReceiver();
        await using TcpPeers successor = Start(_members, 2, heard, cluster: Guid.NewGuid());
        successor.Send(1, Ping);
        await _atFirst.NextMessageAsync();

        for (int turn = 0; turn < 10; turn++)
        {
            first.Send(2, Ping);
            await heard.NextMessageAsync();
            first.Answer(_atFirst.Sender, Ping);
            await heard.NextMessageAsync();
        }

        await _atFirst.NextConnectionAsync();
        Assert.False(_atFirst.NextConnectionAsync().IsCompleted);
    }

    private TcpPeers StartFirst()
    {
        TcpPeers first = Start(_members, 1, _atFirst);
        first.Connect(new Membership([new Member(2, Guid.NewGuid(), MemberRoles.Voter, _members[1].Address)]));
        return first;
    }

    private async Task<TcpPeers> StartNamesakeAsync(IPeerReceiver receiver)
    {
        TcpPeers namesake = Start([_members[0], LoopbackMembers.Make(2)[1]], 2, receiver);
        namesake.Send(1, Ping);
        await _atFirst.NextMessageAsync();
        return namesake;
    }

    private TcpPeers Start(RaftPeer[] members, byte id, IPeerReceiver receiver, Guid cluster = default)
    {
        var options = new RaftReplicaOptions { Replica = id, Peers = members, TimeProvider = _time };
        var peers = new TcpPeers(options, _log) { Patience = TimeSpan.FromMinutes(1) };
        var identity = new ReplicaIdentity(id, Guid.NewGuid(), cluster);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
