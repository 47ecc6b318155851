using System.Collections.Concurrent;
using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>One answer may be longer than the answers that wait for a client together, as on ZooKeeper.</summary>
public sealed class LongAnswerTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_list_of_20_MB_is_answered_by_default()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client = await world.ConnectAsync();
        await CreateChildrenAsync(client, count: 400);
        await using RawClient other = await RawClient.OpenAsync(world.Server.EndPoint);

        await other.RequestAsync(1, new GetChildrenRequest("/p"));

        Assert.Equal(ErrorCode.Ok, (await other.ReadHeaderAsync()).Code);
        Assert.Equal(400, (await client.GetChildrenAsync("/p")).Names.Count);
        Assert.Equal(400, (await client.GetEphemeralsAsync("/p")).Count);
        Assert.Equal(2, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task A_ping_is_heard_while_a_long_list_is_sent()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client = await world.ConnectAsync();
        await CreateChildrenAsync(client, count: 400);
        await using RawClient slow = await RawClient.OpenAsync(world.Server.EndPoint);
        await slow.RequestAsync(1, new GetChildrenRequest("/p"));
        await slow.WaitForByteOrEndAsync();
        ServerConnection connection = world.Server.Connections.Single(one => one.Session != client.Session.Id);

        await slow.RequestAsync(SpecialXid.Ping, new PingRequest());
        while (connection.Counters.Received < 3)
            await Task.Yield();

        Assert.Equal(3, connection.Counters.Received); // The greeting, the request and the ping.
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_client_that_has_ended_its_half_gets_the_whole_list(bool usesOwnThreads)
    {
        await using TcpWorld world = TcpWorld.Start(o =>
            (o.UsesOwnThreads, o.HighWaterBytes, o.MaxBufferedBytes) = (usesOwnThreads, 32 << 20, 32 << 20));
        await using CoordinationClient client = await world.ConnectAsync();
        await CreateChildrenAsync(client, count: 400);
        await using RawClient other = await RawClient.OpenAsync(world.Server.EndPoint);

        await other.RequestAsync(1, new GetChildrenRequest("/p"));
        other.EndSending();

        Assert.Equal(ErrorCode.Ok, (await other.ReadHeaderAsync()).Code);
        Assert.Null(await other.ReadFrameAsync());
    }

    [Fact]
    public async Task A_multi_read_of_20_MB_is_answered_unless_its_caller_can_divide_it()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client = await world.ConnectAsync();
        await client.CreateAsync("/n", new byte[1_000_000]);
        IRequest[] reads = [.. Enumerable.Repeat<IRequest>(new GetDataRequest("/n"), 20)];
        var parts = new PartedReads(client);

        Assert.Equal(20, (await client.ReadManyAsync(reads)).Count);
        Assert.Equal(20, (await parts.ReadAsync(reads, Stop)).Count);

        Assert.True(parts.AreParted);
        Assert.Equal(1, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task A_cache_is_filled_although_one_list_is_longer_than_may_wait()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxBufferedBytes = 300_000);
        await using CoordinationClient client = await world.ConnectAsync();
        await CreateChildrenAsync(client, count: 7);

        await using ZnodeCache cache = await client.CacheAsync("/p", cancellationToken: Stop);

        Assert.Equal(1 + 7, cache.Current.Count);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Caches_and_streams_say_that_they_can_divide_their_reads(bool isCache)
    {
        await using TcpWorld world = TcpWorld.Start();
        var sent = new ConcurrentQueue<IRequest>();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ObstructedTransport(world.Transport()) { Holds = request => { sent.Enqueue(request); return false; } });
        await CreateChildrenAsync(client, count: 3);

        if (isCache)
        {
            await (await client.CacheAsync("/p", cancellationToken: Stop)).DisposeAsync();
        }
        else
        {
            await client.WatchAsync("/p", new() { Recursive = true, IncludeExisting = true }, Stop)
                .FirstAsync(static change => change.Type == WatchEventType.Synced, Stop);
        }

        MultiReadRequest[] several = [.. sent.OfType<MultiReadRequest>().Where(read => read.Operations.Count > 1)];
        Assert.NotEmpty(several);
        Assert.All(several, static read => Assert.IsType<DivisibleReads>(read.Operations));
    }

    [Fact]
    public async Task The_log_tells_why_the_list_of_a_third_party_client_is_refused()
    {
        using var log = new RecordingLogger();
        await using TcpWorld world = TcpWorld.Start(o => (o.MaxAnswerBytes, o.LoggerFactory) = (100_000, log));
        await using CoordinationClient client = await world.ConnectAsync();
        await CreateChildrenAsync(client, count: 2);
        await using RawClient other = await RawClient.OpenAsync(world.Server.EndPoint);

        await other.RequestAsync(1, new GetChildrenRequest("/p"));

        Assert.Equal(ErrorCode.MarshallingError, (await other.ReadHeaderAsync()).Code);
        await log.WaitForAsync(4016);
        string warning = Assert.Single(log.Lines, static line => line.Id == 4016).Text;
        Assert.Contains("100,098 bytes long and at most 100,000", warning, StringComparison.Ordinal);
    }

    private static async Task CreateChildrenAsync(CoordinationClient client, int count)
    {
        await client.CreateAsync("/p");
        for (int i = 0; i < count; i++)
            await client.CreateAsync($"/p/{i}{new string('x', 50_000)}", mode: CreateMode.Ephemeral);
    }
}
