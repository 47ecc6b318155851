using System.Net;
using System.Net.Sockets;
using Coordination.Raft.Members;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Two replicas over sockets.</summary>
public sealed class TcpPeersTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);

    /// <summary>Followers say nothing to each other for days: then one of them is elected.</summary>
    [Fact]
    public async Task The_first_message_to_a_replica_that_was_started_anew_arrives()
    {
        await using TcpPeers first = Start(1, new RecordingReceiver());
        for (int start = 1; start <= 3; start++)
        {
            var heard = new RecordingReceiver();
            await using TcpPeers second = Start(2, heard);
            _time.Advance(TimeSpan.FromSeconds(1));
            first.Send(2, new PeerMessage.Ping(start, 0, 1, true));

            Assert.Equal(new PeerMessage.Ping(start, 0, 1, true), await heard.First);
        }
    }

    /// <summary>The accepting side never writes, so only probes find that the other machine is gone.</summary>
    [Fact]
    public async Task An_accepted_connection_is_probed_when_it_is_quiet()
    {
        var heard = new RecordingReceiver();
        await using TcpPeers first = Start(1, new RecordingReceiver());
        await using TcpPeers second = Start(2, heard);
        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
        await heard.First;

        // The columns are: number, own address, other address, state, queues, timer. See proc_net_tcp(5).
        const string Established = "01";
        const string KeepAliveTimer = "02:";
        string own = $"0100007F:{IPEndPoint.Parse(_members[1].Address).Port:X4}";
        string[]? accepted = File.ReadLines("/proc/net/tcp")
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(columns => columns[1] == own && columns[3] == Established);
        Assert.StartsWith(KeepAliveTimer, accepted?[5], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connection_is_renewed_for_the_next_message()
    {
        var (heard, log) = (new RecordingReceiver(), new RecordingLogger());
        await using TcpPeers first = Start(1, new RecordingReceiver(), log: log);
        await using TcpPeers second = Start(2, heard);
        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
        await heard.NextMessageAsync();

        first.Renew(2);
        first.Send(2, new PeerMessage.Ping(2, 0, 1, true));

        await heard.NextMessageAsync();
        Assert.Equal(2, log.Lines.Count(line => line.Id == EventIds.PeerConnected));
    }

    /// <summary>The other replica would warn of a broken handshake whenever a cluster is founded.</summary>
    [Fact]
    public async Task A_connection_that_is_being_made_outlasts_the_first_members()
    {
        var dialling = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var (found, heard) = (new TaskCompletionSource<string?>(), new RecordingReceiver());
        await using TcpPeers second = Start(2, heard);
        await using TcpPeers first = Start(1, new RecordingReceiver(), find: _ =>
        {
            dialling.TrySetResult();
            return found.Task.GetAwaiter().GetResult();
        });
        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
        await dialling.Task;

        first.Connect(new Membership([.. _members.Select(member => MemberAt(member.Id, member.Address))]));
        found.SetResult(null);

        Assert.Equal(new PeerMessage.Ping(1, 0, 1, true), await heard.First);
    }

    /// <summary>The clock stands still, so a pause would drop it.</summary>
    [Fact]
    public async Task The_message_after_the_break_of_a_busy_connection_arrives()
    {
        var (lost, before, after) = (new RecordingReceiver(), new RecordingReceiver(), new RecordingReceiver());
        var ping = new PeerMessage.Ping(1, 0, 1, true);
        await using TcpPeers first = Start(1, lost);
        await using (TcpPeers second = Start(2, before))
        {
            first.Send(2, ping);
            await before.First;
        }

        await using TcpPeers again = Start(2, after);
        for (Task arrival = after.First; !arrival.IsCompleted;)
        {
            first.Send(2, ping); // The first ones go into the broken connection.
            await Task.Yield();
        }

        await lost.NextLossAsync();
        await lost.NextConnectionAsync();
        await lost.NextConnectionAsync();
    }

    /// <summary>It was at an address where nobody is; a registry knows better, at the second time.</summary>
    [Fact]
    public async Task A_member_is_looked_for_again_when_it_is_not_reached()
    {
        string left = LoopbackMembers.Make(1)[0].Address;
        int asked = 0;
        var lost = new RecordingReceiver();
        await using TcpPeers first = Start(1, lost, other: left, id => asked++ switch
        {
            0 => throw new InvalidOperationException("The registry is away."),
            1 => null,
            _ => _members[id - 1].Address,
        });
        var heard = new RecordingReceiver();
        await using TcpPeers second = Start(2, heard);
        while (!heard.First.IsCompleted)
        {
            first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
            await Task.WhenAny(heard.First, lost.NextLossAsync());
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(3, asked);
    }

    /// <summary>The options still name the machine that it has left, and that does not answer.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public async Task A_member_that_has_moved_is_looked_for_at_its_new_address_first(bool hasMovedBefore)
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        string left = $"{silent.LocalEndpoint}";
        var lost = new RecordingReceiver();
        await using TcpPeers first = Start(1, lost, other: left);
        var heard = new RecordingReceiver();
        await using TcpPeers second = Start(2, heard);
        var members = new Membership([MemberAt(1, _members[0].Address), MemberAt(2, left)]);
        first.Connect(members);
        if (hasMovedBefore)
            first.Connect(members = members.To([MemberAt(1, _members[0].Address), MemberAt(2, "127.0.0.1:1")]));

        first.Connect(members.To([MemberAt(1, _members[0].Address), MemberAt(2, _members[1].Address)]));
        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));

        Task loss = lost.NextLossAsync();
        Assert.NotSame(loss, await Task.WhenAny(heard.First, loss));
        Assert.False(silent.Pending());
    }

    /// <summary>Its address is known twice: by the options, and by the connection that it has made.</summary>
    [Fact]
    public async Task A_member_that_stays_away_is_one_warning_and_one_that_starts_is_none()
    {
        var log = new RecordingLogger();
        var messages = new RecordingReceiver();
        await using TcpPeers first = Start(1, messages, log: log);
        await using (TcpPeers second = Start(2, new RecordingReceiver()))
        {
            second.Send(1, new PeerMessage.Ping(1, 0, 1, true));
            await messages.First;
        }

        await messages.NextLossAsync();
        // Taken and never listened on: who connects is refused, and nobody else gets the port.
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(IPEndPoint.Parse(_members[1].Address));

        await FailAsync(attempts: 10);
        Assert.DoesNotContain(log.Lines, IsWarning);

        await FailAsync(attempts: 10);
        Assert.Contains($" at {_members[1].Address}, and ", Assert.Single(log.Lines, IsWarning).Text);

        async Task FailAsync(int attempts)
        {
            for (int attempt = 0; attempt < attempts; attempt++)
            {
                first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
                await messages.NextLossAsync();
                _time.Advance(TimeSpan.FromSeconds(1));
            }
        }

        static bool IsWarning((LogLevel Level, int Id, string Text) line) =>
            line is { Level: LogLevel.Warning, Id: EventIds.PeerUnreachable };
    }

    [Fact]
    public async Task A_member_of_another_cluster_is_reported_as_one()
    {
        var messages = new RecordingReceiver();
        await using TcpPeers first = Start(1, messages, cluster: new Guid(1, 0, 0, new byte[8]));
        await using TcpPeers second = Start(2, new RecordingReceiver(), cluster: new Guid(2, 0, 0, new byte[8]));

        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
        await messages.NextLossAsync();

        Assert.Equal(2, messages.OtherCluster);
    }

    [Fact]
    public async Task One_that_closes_its_connections_is_lost_for_the_other_at_once()
    {
        var messages = new RecordingReceiver();
        await using TcpPeers first = Start(1, messages);
        await using TcpPeers second = Start(2, new RecordingReceiver());
        second.Send(1, new PeerMessage.Ping(1, 0, 1, true));
        await messages.First;

        second.Close();

        await messages.NextLossAsync();
    }

    [Fact]
    public void An_address_that_is_taken_is_named()
    {
        using var taken = new TcpListener(IPEndPoint.Parse(_members[0].Address));
        taken.Start();

        SocketException error = Assert.Throws<SocketException>(() => Start(1, new RecordingReceiver()));

        Assert.StartsWith($"Peers has 1={_members[0].Address}: ", error.Message);
    }

    [Fact]
    public async Task A_member_that_has_moved_is_reached_where_discovery_has_found_it()
    {
        var heard = new RecordingReceiver();
        await using TcpPeers second = Start(2, heard);
        string left = LoopbackMembers.Make(1)[0].Address;
        var lost = new RecordingReceiver();
        await using TcpPeers first = Start(1, lost, other: left);
        first.Connect(new Membership([MemberAt(1, _members[0].Address), MemberAt(2, left)]));

        first.Suggest([_members[1]]);

        Assert.Equal(7u, Assert.IsType<PeerMessage.Greeting>(await GreetAsync(first, lost, 2, heard)).Seeds);
    }

    [Fact]
    public async Task A_replica_that_has_dialled_is_reached_although_discovery_has_an_old_address()
    {
        var atFirst = new RecordingReceiver();
        var atSecond = new RecordingReceiver();
        await using TcpPeers first = Start(1, atFirst);
        await using TcpPeers second = Start(2, atSecond);
        await GreetAsync(second, atSecond, 1, atFirst);

        first.Suggest([new RaftPeer(2, LoopbackMembers.Make(1)[0].Address)]);

        Assert.IsType<PeerMessage.Greeting>(await GreetAsync(first, atFirst, 2, atSecond));
    }

    [Fact]
    public async Task With_fixed_peers_only_their_addresses_are_dialled()
    {
        var atFirst = new RecordingReceiver();
        var atSecond = new RecordingReceiver();
        // Taken and never listened on, so it refuses every connection.
        using var named = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        named.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using TcpPeers first = Start(1, atFirst, other: $"{named.LocalEndPoint}", isFixed: true);
        await using TcpPeers second = Start(2, atSecond);
        first.Connect(new Membership([MemberAt(1, _members[0].Address), MemberAt(2, _members[1].Address)]));
        await GreetAsync(second, atSecond, 1, atFirst);

        for (int attempt = 0; attempt < 4; attempt++)
        {
            first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
            Task loss = atFirst.NextLossAsync();
            Assert.Same(loss, await Task.WhenAny(atSecond.First, loss));
            _time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>The one with the longer tick would still serve sessions that the other one has ended.</summary>
    [Fact]
    public async Task A_replica_with_another_tick_is_refused()
    {
        var log = new RecordingLogger();
        Task refused = log.WaitForAsync(EventIds.PeerRefused);
        var heard = new RecordingReceiver();
        await using TcpPeers first = Start(1, new RecordingReceiver(), tickMs: 1_000);
        await using TcpPeers second = Start(2, heard, log: log);

        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));

        Assert.Same(refused, await Task.WhenAny(refused, heard.First));
        string said = log.Lines.First(line => line.Id == EventIds.PeerRefused).Text;
        Assert.Contains("replica 1 has a tick of 1000 ms, but replica 2 has 50 ms", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_FindAddress_that_hangs_delays_neither_the_known_address_nor_the_end()
    {
        var answer = new TaskCompletionSource<string?>();
        var (log, lost, heard) = (new RecordingLogger(), new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers second = Start(2, heard);

        await using (TcpPeers first =
            Start(1, lost, find: _ => answer.Task.GetAwaiter().GetResult(), log: log, patienceMs: 500))
        {
            while (!heard.First.IsCompleted) // A slow machine may exceed the patience in the handshake too.
            {
                first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
                await Task.WhenAny(heard.First, lost.NextLossAsync());
                _time.Advance(TimeSpan.FromSeconds(1));
            }
        }

        answer.SetResult(null);
        Assert.Contains(log.Lines, line => line.Text.Contains("has not returned", StringComparison.Ordinal));
    }

    /// <summary>Greets a replica until it has heard something, and returns that.</summary>
    private async Task<PeerMessage> GreetAsync(TcpPeers from, RecordingReceiver lost, byte to, RecordingReceiver heard)
    {
        while (!heard.First.IsCompleted)
        {
            from.Send(to, new PeerMessage.Greeting(7, default, 1));
            await Task.WhenAny(heard.First, lost.NextLossAsync());
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        return await heard.First;
    }

    private static Guid IncarnationOf(byte id) => new(id, 0, 0, new byte[8]);

    private static Member MemberAt(byte id, string address) => new(id, IncarnationOf(id), MemberRoles.Voter, address);

    private TcpPeers Start(
        byte id,
        RecordingReceiver receiver,
        string? other = null,
        Func<byte, string?>? find = null,
        ILogger? log = null,
        Guid cluster = default,
        bool isFixed = false,
        int tickMs = 50,
        int patienceMs = 60_000)
    {
        var options = new RaftReplicaOptions
        {
            Replica = id,
            Peers = other is null ? _members : [_members[0], new RaftPeer(2, other)],
            FindAddress = find,
            FixedPeers = isFixed,
            Tick = TimeSpan.FromMilliseconds(tickMs),
            TimeProvider = _time,
        };
        // The handshake goes by real time, and most tests do not repeat a message that a slow machine has lost.
        var patience = TimeSpan.FromMilliseconds(patienceMs);
        var peers = new TcpPeers(options, log ?? NullLogger.Instance) { Patience = patience };
        var identity = new ReplicaIdentity(id, IncarnationOf(id), cluster);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
