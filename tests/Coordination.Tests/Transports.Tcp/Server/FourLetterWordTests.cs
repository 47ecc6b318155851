using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Coordination.Requests;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Server.FourLetterWords;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class FourLetterWordTests
{
    [Theory]
    [InlineData("ruok", "imok")]
    [InlineData("isro", "rw")]
    [InlineData("crst", "Connection stats reset.\n")]
    [InlineData("srst", "Server stats reset.\n")]
    [InlineData("dirs", "datadir_size: 0\nlogdir_size: 0\n")]
    [InlineData("gtmk", "306")]
    public async Task Words_are_answered_as_ZooKeeper_answers_them(string word, string expected)
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));

        Assert.Equal(expected, await AskAsync(world, word));
    }

    [Fact]
    public async Task Without_a_quorum_conf_says_what_Solr_expects_and_mntr_keeps_its_figures()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("conf"));

        world.Ensemble.Ensemble.Suspend();

        Assert.Equal("This ZooKeeper instance is not currently serving requests\n", await AskAsync(world, "conf"));
        Assert.Contains("zk_server_state\tlooking\n", await AskAsync(world, "mntr"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_whose_ensemble_is_disposed_has_no_mode()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("isro"));

        await world.Ensemble.DisposeAsync();

        Assert.DoesNotContain("Mode:", await AskAsync(world, "srvr"), StringComparison.Ordinal);
        Assert.Equal("null", await AskAsync(world, "isro"));
    }

    [Fact]
    public async Task Hash_says_how_far_the_tree_has_come_and_its_digest_there()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("hash"));

        Assert.Matches($@"^{world.Ensemble.LastZxid.Value:x}: -?\d+\n$", await AskAsync(world, "hash"));
    }

    [Fact]
    public async Task What_is_not_allowed_is_not_executed()
    {
        await using TcpWorld world = TcpWorld.Start();

        Assert.Equal("envi is not executed because it is not in the whitelist.\n", await AskAsync(world, "envi"));
        Assert.Equal("imok", await AskAsync(world, "ruok"));
    }

    [Fact]
    public async Task Srvr_is_refused_where_it_is_not_allowed()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Remove("srvr"));

        Assert.Equal("srvr is not executed because it is not in the whitelist.\n", await AskAsync(world, "srvr"));
    }

    [Fact]
    public async Task Clients_that_may_only_read_are_told_which_server_can_write()
    {
        await using TcpWorld world = TcpWorld.Start(configureEnsemble: o => o.ServesReadOnly = true);

        Assert.Equal("rw", await AskAsync(world, "isro"));
    }

    [Theory]
    [InlineData("xxxx")]
    [InlineData("RUOK")]
    [InlineData("ruo")]
    public async Task What_is_no_word_is_no_frame_either(string word)
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));

        Assert.Equal("", await AskAsync(world, word));
    }

    [Fact]
    public async Task Srvr_has_the_lines_that_clients_parse()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client = await world.ConnectAsync();
        await client.CreateAsync("/a");

        string[] lines = (await AskAsync(world, "srvr")).Split('\n');

        Assert.Matches(
            @"^Zookeeper version: 3\.9\.0-[A-Za-z0-9.\-]+, built on \d\d/\d\d/\d{4} 00:00 GMT$", lines[0]);
        Assert.StartsWith("Latency min/avg/max: ", lines[1], StringComparison.Ordinal);
        Assert.Equal("Connections: 2", lines[4]);
        Assert.Equal("Outstanding: 0", lines[5]);
        Assert.Equal($"Zxid: 0x{world.Ensemble.LastZxid.Value:x}", lines[6]);
        Assert.Equal("Mode: standalone", lines[7]);
        Assert.Equal($"Node count: {world.Ensemble.ZnodeCount}", lines[8]);
    }

    [Fact]
    public async Task Mntr_has_names_and_figures_separated_by_a_tab()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client = await world.ConnectAsync();

        Dictionary<string, string> figures = await RawClient.ReadFiguresAsync(world.Server.EndPoint);

        Assert.Equal("standalone", figures["zk_server_state"]);
        Assert.Equal("1", figures["zk_global_sessions"]);
        Assert.Equal("2", figures["zk_num_alive_connections"]);
        Assert.Equal($"{world.Ensemble.ZnodeCount}", figures["zk_znode_count"]);
    }

    [Fact]
    public async Task Mntr_tells_how_long_reads_and_updates_took()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        Acl[] acl = [new Acl(Permissions.All, AuthId.Anyone)];
        await client.RequestAsync(1, new CreateRequest("/a", default, acl, CreateMode.Persistent));
        await client.ReadHeaderAsync();
        for (int xid = 2; xid < 5; xid++)
        {
            await client.RequestAsync(xid, new ExistsRequest("/a"));
            await client.ReadHeaderAsync();
        }

        Dictionary<string, string> figures = await RawClient.ReadFiguresAsync(world.Server.EndPoint);

        Assert.Equal(("3", "1"), (figures["zk_cnt_readlatency"], figures["zk_cnt_updatelatency"]));
        foreach (string kind in (string[])["readlatency", "updatelatency"])
        {
            string[] parts = ["min", "p50", "p95", "p99", "p999", "max", "sum"];
            double[] times =
                [.. parts.Select(part => double.Parse(figures[$"zk_{part}_{kind}"], CultureInfo.InvariantCulture))];
            Assert.Equal(times.Order(), times);
        }
    }

    // As Solr's status page reads it: a line without a value is an error there.
    [Fact]
    public async Task Every_line_of_conf_has_a_name_and_a_value()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));

        string[] lines = (await AskAsync(world, "conf")).Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.Matches("^[A-Za-z]+=.+$", line));
    }

    [Fact]
    public async Task The_trace_mask_is_what_was_set_last()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using RawClient client = await RawClient.DialAsync(world.Server.EndPoint);

        // The word alone is no command yet.
        await client.SendAsync("stmk\0\0\0"u8.ToArray());
        Assert.Equal("306", await AskAsync(world, "gtmk"));
        await client.SendAsync(new byte[] { 0, 0, 0, 0, 250 });

        Assert.Equal("250", await client.ReadToEndAsync());
        Assert.Equal("250", await AskAsync(world, "gtmk"));
    }

    // zktop and Metricbeat read what stands between the slash and the bracket.
    [Theory]
    [InlineData("127.0.0.1", 2181, "127.0.0.1:2181")]
    [InlineData("::ffff:10.0.0.1", 80, "10.0.0.1:80")]
    [InlineData("::1", 80, "0:0:0:0:0:0:0:1:80")]
    [InlineData("fe80::a1b2%3", 80, "fe80:0:0:0:0:0:0:a1b2:80")]
    public void A_peer_is_written_without_brackets(string address, int port, string expected) =>
        Assert.Equal(expected, PeerText.Of(new IPEndPoint(IPAddress.Parse(address), port)));

    [Fact]
    public async Task A_peer_of_IPv4_on_a_port_for_both_is_listed_as_what_it_is()
    {
        if (!Socket.OSSupportsIPv6)
            return;
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationServer both = CoordinationServer.Start(world.Ensemble.Ensemble, new()
        {
            EndPoint = new IPEndPoint(IPAddress.IPv6Any, 0),
            FourLetterWords = { "*" },
        });

        string stat = await RawClient.AskAsync(new IPEndPoint(IPAddress.Loopback, both.EndPoint.Port), "stat");

        Assert.Matches(@"Clients:\n /127\.0\.0\.1:\d+\[1\]\(queued=", stat);
    }

    [Fact]
    public async Task Stat_and_cons_list_the_connections()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using CoordinationClient client = await world.ConnectAsync();

        string stat = await AskAsync(world, "stat");
        string cons = await AskAsync(world, "cons");

        Assert.Contains("Clients:\n /127.0.0.1:", stat, StringComparison.Ordinal);
        Assert.Contains($",sid={client.Session.Id},lop=", cons, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cons_says_what_a_connection_did_last_until_it_is_told_to_forget()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint, timeoutMs: 30_000);
        await client.RequestAsync(0x2a, new ExistsRequest("/"));
        await client.ReadHeaderAsync();

        string before = await AskAsync(world, "cons");
        await AskAsync(world, "crst");
        string after = await AskAsync(world, "cons");

        Assert.Contains("(queued=0,recved=2,sent=2,sid=0x", before, StringComparison.Ordinal); // The handshake counts.
        Assert.Contains(",lop=EXIS,est=", before, StringComparison.Ordinal);
        Assert.Contains(",to=30000,lcxid=0x2a,lzxid=0x", before, StringComparison.Ordinal);
        Assert.Contains("(queued=0,recved=0,sent=0,sid=0x", after, StringComparison.Ordinal);
        Assert.Contains(",lop=NA,", after, StringComparison.Ordinal);
        Assert.Contains(",to=30000,lzxid=0xffffffffffffffff,lresp=0,llat=0,", after, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Watches_of_data_and_of_children_are_counted_and_listed_both_ways()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using RawClient one = await RawClient.OpenAsync(world.Server.EndPoint);
        await using RawClient other = await RawClient.OpenAsync(world.Server.EndPoint);
        await one.RequestAsync(1, new ExistsRequest("/a", Watch: true));
        await one.ReadHeaderAsync();
        await one.RequestAsync(2, new GetChildrenRequest("/", Watch: true));
        await one.ReadHeaderAsync();
        await other.RequestAsync(1, new ExistsRequest("/a", Watch: true));
        await other.ReadHeaderAsync();

        // Session ids grow, so the first is that of the first.
        Assert.Equal("2 connections watching 2 paths\nTotal watches:3\n", await AskAsync(world, "wchs"));
        Assert.Matches(@"^(0x[0-9a-f]+)\n\t/\n\t/a\n(0x[0-9a-f]+)\n\t/a\n\n$", await AskAsync(world, "wchc"));
        Assert.Matches(@"^/\n\t0x[0-9a-f]+\n/a\n\t0x[0-9a-f]+\n\t0x[0-9a-f]+\n\n$", await AskAsync(world, "wchp"));
    }

    // More than the system keeps for a socket. Most tools end their half of the connection right after the word.
    [Fact]
    public async Task A_long_answer_arrives_whole_though_its_client_has_ended_its_half()
    {
        const int Paths = 270;
        string name = new('a', 60_000);
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        for (int i = 0; i < Paths; i++)
        {
            await client.RequestAsync(i + 1, new ExistsRequest($"/{name}{i}", Watch: true));
            await client.ReadHeaderAsync();
        }

        string answer = await AskAsync(world, "wchp");

        Assert.Equal(Paths, answer.Split('\n').Count(line => line.StartsWith('/')));
        Assert.EndsWith("\n\n", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dump_lists_sessions_and_what_would_end_with_them()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using CoordinationClient client = await world.ConnectAsync();
        await client.CreateAsync("/b", mode: CreateMode.Ephemeral);
        await client.CreateAsync("/a", mode: CreateMode.Ephemeral);

        string dump = await AskAsync(world, "dump");

        Assert.StartsWith("SessionTracker dump:\nSession Sets (1)/(1):\n1 expire at ", dump, StringComparison.Ordinal);
        Assert.Contains($":\n\t{client.Session.Id}\nephemeral nodes dump:\n", dump, StringComparison.Ordinal);
        Assert.Contains(
            $"Sessions with Ephemerals (1):\n{client.Session.Id}:\n\t/a\n\t/b\nConnections dump:\n",
            dump,
            StringComparison.Ordinal);
        Assert.Contains($" sessionId: {client.Session.Id}\n", dump, StringComparison.Ordinal);
        Assert.Contains(" sessionId: 0x0\n", dump, StringComparison.Ordinal); // That is who asked.
    }

    [Fact]
    public async Task Conf_and_envi_say_what_runs_where()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));

        Assert.Contains($"clientPort={world.Server.EndPoint.Port}\n", await AskAsync(world, "conf"),
            StringComparison.Ordinal);
        Assert.StartsWith("Environment:\nzookeeper.version=", await AskAsync(world, "envi"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Conf_names_the_port_with_TLS_beside_the_one_without()
    {
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=server", IPAddress.Loopback);
        await using TcpWorld world = TcpWorld.Start(o => o.FourLetterWords.Add("*"));
        await using CoordinationServer secure = CoordinationServer.Start(world.Ensemble.Ensemble, new()
        {
            EndPoint = new IPEndPoint(IPAddress.Loopback, 0),
            Tls = new TlsServerOptions { Certificate = () => certificate },
        });

        Assert.StartsWith(
            $"clientPort={world.Server.EndPoint.Port}\nsecureClientPort={secure.EndPoint.Port}\n",
            await AskAsync(world, "conf"),
            StringComparison.Ordinal);
    }

    private static Task<string> AskAsync(TcpWorld world, string word) =>
        RawClient.AskAsync(world.Server.EndPoint, word);
}
