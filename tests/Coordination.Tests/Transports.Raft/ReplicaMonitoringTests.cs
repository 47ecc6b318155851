using System.Globalization;
using System.Net;
using System.Text.Json;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Server.Admin;

namespace Coordination.Tests.Transports.Raft;

/// <summary>What replicas say of their disks and of each other, where ZooKeeper's monitoring asks.</summary>
public sealed class ReplicaMonitoringTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-monitored-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_durable_server_names_its_directories_and_what_they_hold()
    {
        await using RaftReplica replica = RaftReplica.Start(
            new RaftReplicaOptions { Directory = _directory, Snapshots = new SnapshotPolicy(Entries: 20) });
        await using CoordinationServer server = Serve(replica);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        string snapshots = Path.Combine(_directory, "snap");
        for (int i = 0; i < 10_000 && replica.Ensemble.Places!.LastSnapshot() < 0; i++) // Not null: it is durable.
            await client.CreateAsync($"/{i}");

        string[] conf = ["dataLogSize=0"];
        for (int i = 0; i < 10_000 && conf.Contains("dataLogSize=0"); i++) // An answer does not wait for a slow disk.
            conf = (await RawClient.AskAsync(server.EndPoint, "conf")).Split('\n');
        Dictionary<string, string> figures = await RawClient.ReadFiguresAsync(server.EndPoint);
        using JsonDocument last = await AskAsync(server, "last_snapshot");

        Assert.Contains($"dataDir={snapshots}", conf);
        Assert.Contains($"dataLogDir={Path.Combine(_directory, "log")}", conf);
        Assert.DoesNotContain("dataLogSize=0", conf);
        Assert.InRange(long.Parse(figures["zk_cnt_fsynctime"], CultureInfo.InvariantCulture), 1, long.MaxValue);
        long zxid = long.Parse(
            last.RootElement.GetProperty("zxid").GetString()!, // Not null: it is text.
            NumberStyles.AllowHexSpecifier,
            CultureInfo.InvariantCulture);
        Assert.InRange(zxid, 1, replica.Ensemble.LastZxid.Value);
        Assert.InRange(last.RootElement.GetProperty("timestamp").GetInt64(), 1, long.MaxValue);
    }

    [Fact]
    public async Task Members_say_who_they_are_and_who_leads_them()
    {
        RaftPeer[] peers = LoopbackMembers.Make(3);
        RaftReplica[] replicas = Start(peers);
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[0].Transport))
        {
            await client.CreateAsync("/a");
            await using CoordinationServer server = Serve(replicas[0]);
            using JsonDocument leader = await AskUntilAsync(
                server, "leader", static answer => answer.GetProperty("leader_id").GetInt32() != 0);
            using JsonDocument view = await AskUntilAsync(server, "voting_view");
            using JsonDocument state = await AskUntilAsync(
                server, "zabstate", static answer => answer.GetProperty("zabstate").GetString() != "election");
            using JsonDocument observers = await AskUntilAsync(server, "observers");

            int id = leader.RootElement.GetProperty("leader_id").GetInt32();
            Assert.Equal(peers[id - 1].Address, leader.RootElement.GetProperty("leader_ip").GetString());
            Assert.Equal(id == 1, leader.RootElement.GetProperty("is_leader").GetBoolean());
            JsonElement members = view.RootElement.GetProperty("current_config");
            Assert.Equal(
                peers.Select(peer => (string?)peer.Address),
                members.EnumerateObject().Select(one => one.Value.GetProperty("server_addresses")[0].GetString()));
            Assert.Equal("broadcast", state.RootElement.GetProperty("zabstate").GetString());
            Assert.True(state.RootElement.GetProperty("voting").GetBoolean());
            Assert.Equal(0, observers.RootElement.GetProperty("synced_observers").GetInt32());
        }

        await Task.WhenAll(replicas.Select(replica => replica.DisposeAsync().AsTask()));
    }

    [Fact]
    public async Task A_member_that_does_not_vote_calls_itself_an_observer()
    {
        RaftPeer[] peers = LoopbackMembers.Make(2);
        peers[1] = peers[1] with { IsObserver = true };
        RaftReplica[] replicas = Start(peers);
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replicas[1].Transport))
        {
            await client.CreateAsync("/a");
            await using CoordinationServer server = Serve(replicas[1]);
            Dictionary<string, string> figures;
            string srvr;
            do
            {
                figures = await RawClient.ReadFiguresAsync(server.EndPoint);
                srvr = await RawClient.AskAsync(server.EndPoint, "srvr");
            }
            while (figures["zk_server_state"] == "looking" || !srvr.Contains("\nMode: ", StringComparison.Ordinal));

            Assert.Equal(("observer", "1"), (figures["zk_server_state"], figures["zk_quorum_size"]));
            Assert.Contains("\nMode: observer\n", srvr, StringComparison.Ordinal);
            string port = peers[1].Address.Split(':')[1];
            Assert.EndsWith(
                $"\nelectionPort={port}\nquorumPort={port}\npeerType=1\n",
                await RawClient.AskAsync(server.EndPoint, "conf"),
                StringComparison.Ordinal);
        }

        await Task.WhenAll(replicas.Select(replica => replica.DisposeAsync().AsTask()));
    }

    [Fact]
    public async Task An_observer_that_has_ended_is_not_synced()
    {
        RaftPeer[] peers = LoopbackMembers.Make(2);
        peers[1] = peers[1] with { IsObserver = true };
        RaftReplica[] replicas = Start(peers);
        await using RaftReplica leader = replicas[0], observer = replicas[1];
        await using CoordinationServer server = Serve(leader);
        (await AskUntilAsync(server, "observers", static answer => SyncedIn(answer) == 1)).Dispose();

        await observer.DisposeAsync();

        using JsonDocument later = await AskUntilAsync(server, "observers", static answer => SyncedIn(answer) == 0);
        Assert.Equal(1, later.RootElement.GetProperty("observers").GetArrayLength());

        static int SyncedIn(JsonElement answer) => answer.GetProperty("synced_observers").GetInt32();
    }

    [Fact]
    public async Task A_founder_that_waits_for_the_others_tells_mntr_and_Prometheus_that_it_does_not_serve()
    {
        await using RaftReplica replica =
            RaftReplica.Start(new RaftReplicaOptions { Peers = LoopbackMembers.Make(3), Directory = _directory });
        await using CoordinationServer server = Serve(replica);

        Assert.Equal("0", (await RawClient.ReadFiguresAsync(server.EndPoint))["zk_raft_serving"]);
        Assert.Contains("\nraft_serving 0\n", new PrometheusText(server).Make(), StringComparison.Ordinal);
        using JsonDocument leader = await AskAsync(server, "leader");
        Assert.Equal(0, leader.RootElement.GetProperty("leader_id").GetInt32());
    }

    private RaftReplica[] Start(RaftPeer[] peers) =>
    [
        .. peers.Select(peer => RaftReplica.Start(new RaftReplicaOptions
        {
            Replica = peer.Id,
            Peers = peers,
            Directory = Path.Combine(_directory, $"{peer.Id}"),
            PeerSecret = "secret",
        })),
    ];

    private static CoordinationServer Serve(RaftReplica replica) => CoordinationServer.Start(
        replica.Ensemble,
        new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0), FourLetterWords = { "*" } });

    /// <summary>Asks until a settled member answers. On a busy machine a cluster may lose its leader at any time.
    /// </summary>
    private static async Task<JsonDocument> AskUntilAsync(
        CoordinationServer server, string command, Func<JsonElement, bool>? isSettled = null)
    {
        while (true)
        {
            JsonDocument answer = await AskAsync(server, command);
            if (answer.RootElement.GetProperty("error").ValueKind == JsonValueKind.Null
                && isSettled?.Invoke(answer.RootElement) != false)
                return answer;
            answer.Dispose();
        }
    }

    private static async Task<JsonDocument> AskAsync(CoordinationServer server, string command)
    {
        await using AdminServer admin = AdminServer.Start(server, port: 0);
        using var http = new HttpClient { BaseAddress = new Uri($"http://{admin.EndPoint}") };
        return JsonDocument.Parse(await http.GetStringAsync(
            new Uri($"/commands/{command}", UriKind.Relative), TestContext.Current.CancellationToken));
    }
}
