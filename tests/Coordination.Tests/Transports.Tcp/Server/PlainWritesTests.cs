using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>
/// Most sets and creations are executed on a short way, with data that is still in the receive buffer.
/// </summary>
public sealed class PlainWritesTests
{
    private static readonly byte[] Data = [1, 2, 3];

    private static readonly CreateRequest[] Creations =
    [
        new("/a", Data, Acl.Open, CreateMode.Persistent, WithStat: false),
        new("/a/number-", Data, Acl.Open, CreateMode.PersistentSequential),
        new(ZPath.SequentialPrefix("/a/"), Data, Acl.Open, CreateMode.PersistentSequential),
        new("/null", NoData.Value, Acl.Open, CreateMode.Persistent),
        new("/empty", default, Acl.Open, CreateMode.Persistent),
        new("/ephemeral", Data, Acl.Open, CreateMode.Ephemeral),
        new("/ephemeral/a", Data, Acl.Open, CreateMode.Persistent),
        new("/container", Data, Acl.Open, CreateMode.Container),
        new("/hour", Data, Acl.Open, CreateMode.PersistentWithTtl, TimeToLiveMs: 3_600_000),
        new("/no-time", Data, Acl.Open, CreateMode.PersistentWithTtl, TimeToLiveMs: 0),
        new("/nobody", Data, Acl.CreatorAll, CreateMode.Persistent),
        new("/zookeeper/quota/a", default, Acl.Open, CreateMode.Persistent),
        new("/zookeeper/quota/a/zookeeper_limits", Data, Acl.Open, CreateMode.Persistent),
        new("/zookeeper/quota/a/zookeeper_limits", "byteHardLimit=10"u8.ToArray(), Acl.Open, CreateMode.Persistent),
        new("/zookeeper/quota/a/zookeeper_stats", default, Acl.Open, CreateMode.Persistent),
        new("/a/too-much", Data, Acl.Open, CreateMode.Persistent),
    ];

    private static readonly SetDataRequest[] Sets =
    [
        new("/null", default, 0),
        new("/empty", NoData.Value, 0),
        new("/a", new byte[100], 0),
        new("/a", default, 0),
        new("/zookeeper/config", Data, -1),
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_write_has_the_same_outcome_on_both_ways(bool watches)
    {
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        int xid = 0;
        if (watches) // Then all its writes take the usual way.
            Assert.Equal(ErrorCode.Ok, await AskAsync(new AddWatchRequest("/", AddWatchMode.PersistentRecursive)));

        byte[] data = [1, 2, 3];
        ErrorCode[] outcomes =
        [
            await AskAsync(new CreateRequest("/a", data, Acl.Open, CreateMode.Persistent)),
            await AskAsync(new CreateRequest("/a", data, Acl.Open, CreateMode.Persistent)),
            await AskAsync(new CreateRequest("/none/a", data, Acl.Open, CreateMode.Persistent)),
            await AskAsync(new CreateRequest("/b", data, [], CreateMode.Persistent)),
            await AskAsync(new CreateRequest("/a/c-", data, Acl.Open, CreateMode.PersistentSequential)),
            await AskAsync(new SetDataRequest("/a", data, 0)),
            await AskAsync(new SetDataRequest("/a", data, 0)),
            await AskAsync(new SetDataRequest("/none", data, -1)),
        ];

        Assert.Equal(
            [
                ErrorCode.Ok, ErrorCode.NodeExists, ErrorCode.NoNode, ErrorCode.InvalidAcl, ErrorCode.Ok, ErrorCode.Ok,
                ErrorCode.BadVersion, ErrorCode.NoNode,
            ],
            outcomes);

        async Task<ErrorCode> AskAsync<T>(T request)
            where T : struct, IRequest
        {
            await raw.RequestAsync(++xid, request);
            ReplyHeader header = await ReadAnswerAsync(raw);
            Assert.Equal(xid, header.Xid);
            return header.Code;
        }
    }

    [Fact]
    public async Task Every_kind_of_write_does_the_same_on_both_ways()
    {
        List<string> usualWay = await WriteEveryKindAsync(watches: true);
        List<string> shortWay = await WriteEveryKindAsync(watches: false);

        Assert.Equal(usualWay, shortWay);
    }

    [Fact]
    public async Task An_event_comes_between_the_answers_to_writes_that_were_sent_together()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Apache, new(1, 0), new ExistsRequest("/3", Watch: true));
        for (int xid = 2; xid <= 4; xid++)
            RequestEncoder.Write(writer, WireDialect.Apache, new(xid, 0), Creations[0] with { Path = $"/{xid}" });

        await raw.SendAsync(writer.WrittenMemory);

        foreach (int xid in (int[])[1, 2, SpecialXid.Notification, 3, 4])
            Assert.Equal(xid, (await raw.ReadHeaderAsync()).Xid);
    }

    [Fact]
    public async Task Data_stays_when_later_requests_take_its_place_in_the_buffer()
    {
        const int Znodes = 50;
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        for (int i = 0; i < Znodes; i++)
        {
            await raw.RequestAsync(1, new CreateRequest($"/{i}", DataOf(i), Acl.Open, CreateMode.Persistent));
            Assert.Equal(ErrorCode.Ok, (await raw.ReadHeaderAsync()).Code);
        }

        for (int i = 0; i < Znodes; i += 2)
        {
            await raw.RequestAsync(1, new SetDataRequest($"/{i}", DataOf(Znodes + i), -1));
            Assert.Equal(ErrorCode.Ok, (await raw.ReadHeaderAsync()).Code);
        }

        await using CoordinationClient client = await world.ConnectAsync();
        for (int i = 0; i < Znodes; i++)
        {
            ZNode znode = await client.GetAsync($"/{i}");
            Assert.Equal(DataOf(i % 2 == 0 ? Znodes + i : i), znode.Data.ToArray());
        }
    }

    [Fact]
    public async Task The_time_of_writes_goes_on_after_a_write_on_the_short_way()
    {
        var time = new FakeTimeProvider();
        await using TcpWorld world = TcpWorld.Start(null, options => options.TimeProvider = time);
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        await using CoordinationClient local = await CoordinationClient.ConnectAsync(world.Ensemble.Transport);
        for (int i = 0; i < 3; i++)
        {
            time.Advance(TimeSpan.FromMilliseconds(1));
            long createdMs = time.GetUtcNow().ToUnixTimeMilliseconds();
            await raw.RequestAsync(1, new CreateRequest($"/{i}", Data, Acl.Open, CreateMode.Persistent));
            await raw.ReadHeaderAsync();
            time.Advance(TimeSpan.FromMilliseconds(1));

            Stat stat = await local.SetAsync($"/{i}", Data);

            Assert.Equal((createdMs, createdMs + 1), (stat.CtimeMs, stat.MtimeMs));
        }
    }

    [Fact]
    public async Task Writes_among_other_requests_are_answered_in_their_order()
    {
        const int Count = 1_000;
        await using TcpWorld world = TcpWorld.Start(options => options.HighWaterBytes = 1_024);
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        using var writer = new JuteWriter();
        for (int xid = 1; xid <= Count; xid++)
            Write(writer, new RequestHeader(xid, 0));

        await raw.SendAsync(writer.WrittenMemory);

        for (int xid = 1; xid <= Count; xid++)
        {
            ReplyHeader header = await raw.ReadHeaderAsync();
            Assert.Equal(xid, header.Xid);
            Assert.Equal(xid % 10 == 3 ? ErrorCode.NoNode : ErrorCode.Ok, header.Code);
        }

        Assert.Equal($"{Count + 1}", (await RawClient.ReadFiguresAsync(world.Server.EndPoint))["zk_packets_sent"]);
    }

    // Returns all answers, and then the znodes. Zxids are counted from the beginning. So they show whether a write was
    // ordered twice.
    private static async Task<List<string>> WriteEveryKindAsync(bool watches)
    {
        await using TcpWorld world = TcpWorld.Start(configureEnsemble: options => options.EnforceQuota = true);
        await using RawClient raw = await RawClient.OpenAsync(world.Server.EndPoint);
        long begin = world.Ensemble.LastZxid.Value;
        if (watches) // Then all its writes take the usual way.
            await AskAsync(new AddWatchRequest("/", AddWatchMode.PersistentRecursive));

        var told = new List<string>();
        foreach (CreateRequest creation in Creations)
            told.Add(await AskAsync(creation));
        foreach (SetDataRequest set in Sets)
            told.Add(await AskAsync(set));

        await using CoordinationClient client = await world.ConnectAsync();
        foreach (string path in (string[])["/a", "/null", "/empty", "/ephemeral", "/container", "/hour"])
        {
            ZNode znode = await client.GetAsync(path);
            Stat stat = znode.Stat;
            long? owner = stat.EphemeralOwner == SessionId.None ? null : stat.EphemeralOwner.Value - begin;
            told.Add($"{path}: {Convert.ToHexString(znode.Data.Span)}, null: {NoData.Is(znode.Data)}, "
                + $"version {stat.Version}, {stat.Cversion}, owner {owner}, "
                + $"zxid {stat.Mzxid.Value - begin}, {stat.Pzxid.Value - begin}");
        }

        return told;

        async Task<string> AskAsync<T>(T request)
            where T : struct, IRequest
        {
            await raw.RequestAsync(1, request);
            ReplyHeader header = await ReadAnswerAsync(raw);
            return $"{request}: {header.Code}, zxid {header.Zxid.Value - begin}";
        }
    }

    private static async Task<ReplyHeader> ReadAnswerAsync(RawClient raw)
    {
        ReplyHeader header = await raw.ReadHeaderAsync();
        return header.Xid == SpecialXid.Notification ? await ReadAnswerAsync(raw) : header;
    }

    private static void Write(JuteWriter writer, in RequestHeader header)
    {
        switch (header.Xid % 10)
        {
            case 1:
                RequestEncoder.Write(writer, WireDialect.Apache, header, new GetDataRequest("/"));
                break;
            case 2:
                RequestEncoder.Write(writer, WireDialect.Apache, header, new SyncRequest("/"));
                break;
            case 3:
                RequestEncoder.Write(writer, WireDialect.Apache, header, new SetDataRequest("/none", default, -1));
                break;
            case 4 or 5:
                var create = new CreateRequest($"/{header.Xid}", DataOf(1), Acl.Open, CreateMode.Persistent);
                RequestEncoder.Write(writer, WireDialect.Apache, header, create);
                break;
            default:
                RequestEncoder.Write(writer, WireDialect.Apache, header, new SetDataRequest("/", DataOf(2), -1));
                break;
        }
    }

    private static byte[] DataOf(int number) => [.. Enumerable.Repeat((byte)number, 20)];
}
