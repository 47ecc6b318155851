using System.Net;
using System.Security.Cryptography.X509Certificates;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Changes of members over sockets and on the machine's disk, as applications make them.</summary>
public sealed class RaftMemberTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-members-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(6);
    private PeerTlsOptions? _tls;

    private RaftPeer[] Founders => _members[..3];

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_new_member_takes_the_place_of_one_and_another_moves_to_a_new_address()
    {
        RaftReplica[] replicas = [.. Founders.Select(member => Start(member, Founders))];
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[2].Transport);
        await client.CreateAsync("/a");

        await using RaftReplica added = Start(_members[3], [.. Founders, _members[3]]);
        await replicas[0].AddMemberAsync(_members[3]);
        await replicas[0].RemoveMemberAsync(1);
        Assert.NotNull(replicas[0].Ensemble.Failure);
        await replicas[0].DisposeAsync();

        // It still dials from 127.0.0.1, so the others cannot answer at the address that they see.
        string host = OperatingSystem.IsMacOS() ? "127.0.0.1" : "127.0.0.2";
        var moved = new RaftPeer(2, _members[4].Address.Replace("127.0.0.1", host, StringComparison.Ordinal));
        await replicas[1].DisposeAsync();
        await using RaftReplica second = Start(moved, [Founders[0], moved, Founders[2]]);
        await second.AddMemberAsync(moved);
        Assert.Equal([moved, _members[2], _members[3]], second.Members);

        await added.DisposeAsync();
        await client.CreateAsync("/b");
        await replicas[2].DisposeAsync();
    }

    [Fact]
    public async Task All_members_move_to_new_addresses_at_once()
    {
        TestScale.SkipIfQuick();
        RaftReplica[] replicas = [.. Founders.Select(member => Start(member, Founders))];
        await using (CoordinationClient before = await CoordinationClient.ConnectAsync(replicas[0].Transport))
            await before.CreateAsync("/kept");
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
        RaftPeer[] moved = [.. Founders.Zip(_members[3..], (old, next) => new RaftPeer(old.Id, next.Address))];

        replicas = [.. moved.Select(member => Start(member, moved))];

        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[2].Transport))
            await client.CreateAsync("/kept/more");
        foreach (RaftPeer member in moved)
            await replicas[0].AddMemberAsync(member); // It returns when the cluster has this address.
        Assert.Equal(moved, replicas[0].Members);
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    /// <summary>The options of the first member still name the address of the removed one.</summary>
    [Fact]
    public async Task A_removed_member_that_still_runs_does_not_get_the_messages_for_its_successor()
    {
        TestScale.SkipIfQuick();
        RaftReplica first = Start(_members[0], _members[..1]);
        await (await CoordinationClient.ConnectAsync(first.Transport)).DisposeAsync();
        await using RaftReplica removed = Start(_members[1], _members[..2]);
        await first.AddMemberAsync(_members[1]);
        await first.RemoveMemberAsync(2);
        var failed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using (removed.Failed.Register(failed.SetResult))
            await failed.Task;
        var successor = new RaftPeer(2, _members[2].Address);
        await using RaftReplica second = Start(successor, [_members[0], successor], folder: "successor");
        await first.AddMemberAsync(successor);

        await first.DisposeAsync();
        await using RaftReplica again = Start(_members[0], _members[..2]);

        await using CoordinationClient client = await CoordinationClient.ConnectAsync(second.Transport);
        Assert.Equal("/a", await client.CreateAsync("/a"));
    }

    [Theory, InlineData(false, false), InlineData(true, false), InlineData(true, true)]
    public async Task A_replica_with_an_empty_directory_replaces_the_lost_member_by_itself(
        bool isOnAnotherMachine, bool isEncrypted)
    {
        TestScale.SkipIfQuick();
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=Member", IPAddress.Loopback);
        if (isEncrypted)
            _tls = new PeerTlsOptions { Certificate = () => certificate, Authorities = () => authority.Authorities };
        RaftReplica[] replicas = [.. Founders.Select(member => Start(member, Founders))];
        await using (CoordinationClient before = await CoordinationClient.ConnectAsync(replicas[2].Transport))
            await before.CreateAsync("/kept");
        await replicas[2].DisposeAsync();

        RaftPeer third = isOnAnotherMachine ? new RaftPeer(3, _members[3].Address) : Founders[2];
        await using RaftReplica successor = Start(third, [.. Founders[..2], third], "successor", autoJoin: true);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(successor.Transport);
        await successor.AddMemberAsync(third); // It changes nothing, and returns when the member votes.

        // Without the first member, a write needs the vote of the new one.
        await replicas[0].DisposeAsync();
        await client.CreateAsync("/kept/more");
        Assert.Equal([Founders[0], Founders[1], third], successor.Members);
        await client.DisposeAsync();
        await replicas[1].DisposeAsync();
    }

    [Fact]
    public async Task Members_that_are_emptied_one_after_another_found_a_new_cluster()
    {
        TestScale.SkipIfQuick();
        RaftReplica[] replicas = [.. Founders.Select(member => Start(member, Founders))];
        await using (CoordinationClient before = await CoordinationClient.ConnectAsync(replicas[2].Transport))
            await before.CreateAsync("/old");

        foreach ((int index, RaftPeer member) in Founders.Index())
        {
            var log = new RecordingLogger();
            await replicas[index].DisposeAsync();
            replicas[index] = Start(member, Founders, $"empty {member.Id}", log: log);
            if (member != Founders[^1])
                await log.WaitForAsync(EventIds.OtherDirectory);
        }

        foreach (RaftReplica replica in replicas)
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
            Assert.Null(await client.ExistsAsync("/old"));
        }

        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    private RaftReplica Start(
        RaftPeer member, RaftPeer[] all, string? folder = null, bool autoJoin = false, RecordingLogger? log = null) =>
        RaftReplica.Start(new RaftReplicaOptions
        {
            LoggerFactory = log ?? new RecordingLogger(),
            AutoJoin = autoJoin,
            Directory = Path.Combine(_directory, folder ?? $"{member.Id}"),
            Replica = member.Id,
            Peers = all,
            PeerSecret = _tls is null ? "secret" : null,
            PeerTls = _tls,
            ShutdownTimeout = TimeSpan.FromMinutes(1),
        });
}
