using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>
/// Our client and our server know how long a frame the other takes: what is longer fails one call, on one connection.
/// </summary>
public sealed class FrameLimitTests
{
    [Fact]
    public async Task A_request_above_the_server_s_limit_is_refused_before_it_is_sent()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 64 << 10);
        await using CoordinationClient client = await world.ConnectAsync();
        await client.CreateAsync("/a");

        ValueTask<Stat> large = client.SetAsync("/a", new byte[100_000]);
        ValueTask<Stat> small = client.SetAsync("/a", new byte[1]);

        RequestRejectedException error = await Assert.ThrowsAsync<RequestRejectedException>(async () => await large);
        Assert.Equal(1, (await small).Version);
        Assert.Equal(ErrorCode.BadArguments, error.Code);
        Assert.Contains("100,026 bytes long and at most 65,536", error.Message, StringComparison.Ordinal);
        Assert.Equal(1, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task A_subtree_is_listed_although_its_paths_do_not_fit_into_one_request()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using CoordinationClient client = await world.ConnectAsync();
        for (int i = 0; i < 100; i++)
            await client.EnsurePathAsync($"/tree/child-{i}");

        int existing = await client.WatchAsync("/tree", new WatchOptions { Recursive = true, IncludeExisting = true })
            .TakeWhile(static change => change.Type != WatchEventType.Synced)
            .CountAsync(static change => change.Type == WatchEventType.Existing);

        Assert.Equal(101, existing);
    }

    [Fact]
    public async Task An_answer_above_the_client_s_limit_is_not_sent_to_it()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient writer = await world.ConnectAsync();
        await writer.CreateAsync("/large", new byte[500_000]);
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(world.Transport(o => o.MaxAnswerBytes = 100_000));
        long sentBefore = world.Server.Counters.SentBytes;

        RequestRejectedException error =
            await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetAsync("/large"));

        Assert.NotNull(await client.ExistsAsync("/large"));
        Assert.Equal(ErrorCode.MarshallingError, error.Code);
        Assert.Contains("500,088 bytes long and this client takes 100,000", error.Message, StringComparison.Ordinal);
        Assert.InRange(world.Server.Counters.SentBytes - sentBefore, 1, 10_000);
    }

    [Fact]
    public async Task A_list_of_children_may_be_longer_than_any_request()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using CoordinationClient client = await world.ConnectAsync();
        string[] names = [.. Enumerable.Range(10, 10).Select(static i => $"{new string('h', 500)}{i}")];
        foreach (string name in names)
            await client.CreateAsync("/" + name);

        ZChildren children = await client.GetChildrenAsync("/");

        Assert.Empty(names.Except(children.Names));
    }

    [Fact]
    public async Task Credentials_that_are_too_long_are_refused_and_later_ones_are_answered()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using CoordinationClient client = await world.ConnectAsync();

        ValueTask large = client.AddAuthAsync("digest", new byte[2_000]);
        ValueTask small = client.AddAuthAsync("digest", "user:password"u8.ToArray());

        Assert.Equal(
            ErrorCode.BadArguments,
            (await Assert.ThrowsAsync<RequestRejectedException>(async () => await large)).Code);
        await small;
        Assert.Contains(await client.WhoAmIAsync(), id => id.Id.StartsWith("user", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_client_of_the_first_release_is_refused_one_request_and_keeps_its_connection()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using RawClient client = await RawClient.DialAsync(world.Server.EndPoint);
        ConnectAnswerFrame greeting = await client.GreetAsync(new ConnectFrame(
            new ConnectRequest(SessionId.None, default, 10_000, Zxid.None, AcceptsReadOnly: false),
            Extension: WireExtension.Current));

        await client.RequestAsync(5, new SetDataRequest("/a", new byte[5_000], -1), WireDialect.Coordination);
        await client.RequestAsync(6, new SetDataRequest("/a", default, -1), WireDialect.Coordination);

        ReplyHeader refused = await client.ReadHeaderAsync();
        ReplyHeader answered = await client.ReadHeaderAsync();
        Assert.Equal(WireExtension.Remembering(true), greeting.Extension);
        Assert.Equal((5, ErrorCode.BadArguments), (refused.Xid, refused.Code));
        Assert.Equal((6, ErrorCode.NoNode), (answered.Xid, answered.Code));
    }

    [Fact]
    public async Task Many_watches_are_armed_again_by_requests_that_the_server_takes()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using CoordinationClient client = await world.ConnectAsync();
        var streams = new List<IAsyncEnumerator<WatchEvent>>();
        for (int i = 0; i < 200; i++)
        {
            streams.Add(client.WatchAsync($"/watched-{i:D10}").GetAsyncEnumerator());
            Assert.True(await streams[i].MoveNextAsync());
        }

        foreach (Coordination.Transports.Tcp.Server.ServerConnection connection in world.Server.Connections)
            connection.Abort();
        await client.CreateAsync("/watched-0000000150");

        Assert.True(await streams[150].MoveNextAsync());
        Assert.Equal(WatchEventType.NodeCreated, streams[150].Current.Type);
        foreach (IAsyncEnumerator<WatchEvent> stream in streams)
            await stream.DisposeAsync();
    }
}
